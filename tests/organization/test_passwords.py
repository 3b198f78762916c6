"""パスワードの変更: long is enough, whatever it is made of; what others would try first is refused in words."""

import pytest
from django.urls import reverse

from nerima_core.organization.models import Role, User
from tests.client import Client
from tests.organization.factories import person

pytestmark = pytest.mark.django_db
OLD = "kagi-wa-hitotsu"


@pytest.fixture
def change(client):
    """Has somebody choose a password; gives back the answer."""
    user = person(Role.CLERK)
    user.set_password(OLD)
    user.save(update_fields=["password"])
    client.force_login(user)

    def send(new, old=OLD):
        return client.post(
            reverse("password_change"), {"old_password": old, "new_password1": new, "new_password2": new}
        )

    return send


@pytest.mark.parametrize(
    "new", ["83910 20941", "ame nochi hare", "雨のち晴れ、ときどき曇り", "x9" * 64, "nerima no ame wa yamanai"]
)
def test_any_long_text_will_do(change, new):
    assert change(new).status_code == 302
    assert change("tsugi-no-kagi", old=new).status_code == 302


@pytest.mark.parametrize("new", ["mijikai", "1234567890", "qwertyuiop", "nerima-2026", "Kojin-Joho-Hogo", "himitsu123"])
def test_what_others_would_try_first_is_refused(change, new):
    answer = change(new)
    assert (answer.status_code, len(answer.context["form"].errors["new_password2"])) == (200, 1)


def test_the_old_one_is_asked_for_and_other_places_are_signed_out(change, client):
    other = Client()
    other.force_login(User.objects.get())
    assert change("ame-nochi-hare", old="chigau").status_code == 200
    assert other.get(reverse("home")).status_code == 200
    change("ame-nochi-hare")
    assert (other.get(reverse("home")).status_code, client.get(reverse("home")).status_code) == (302, 200)
