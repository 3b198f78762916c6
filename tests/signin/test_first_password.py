"""はじめのパスワード: one that the administrator chose opens nothing but the page on which one chooses one's own."""

import pytest
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret
from django.urls import reverse

from nerima_core.organization.models import Role
from tests.organization.factories import person
from tests.signin.conftest import PASSWORD

pytestmark = pytest.mark.django_db
FIRST, OWN = "hajime-no-kagi", "jibun-dake-no-kagi"


@pytest.fixture
def newcomer(clerk, client_of):
    """A clerk whose password the administrator has set on the page of the reference data."""
    typed = {"username": clerk.username, "name": clerk.name, "is_active": "on", "change_reason": "異動"}
    page = reverse("admin:organization_user_change", args=[clerk.pk])
    client_of(person(Role.ADMIN)).post(page, typed | {"new_password": FIRST})
    return clerk


def change(client, address, new):
    return client.post(address, {"old_password": FIRST, "new_password1": new, "new_password2": new})


def test_it_is_changed_before_anything_else_and_leads_on_to_where_one_wanted(newcomer, sign_in, client, rule):
    rule(Role.CLERK)  # the second factor comes after it
    assert sign_in(newcomer, FIRST, next="/search/?q=1").headers["Location"] == "/search/?q=1"
    first = client.get("/search/?q=1").headers["Location"]
    assert first == "/password/?next=/search/%3Fq%3D1"
    assert "管理者が設定した初期パスワードです" in client.get(first).text
    assert "元のパスワードと同じです" in change(client, first, FIRST).text
    assert client.get("/search/").status_code == 302
    assert change(client, first, OWN).headers["Location"] == "/search/?q=1"
    assert client.get("/search/").headers["Location"] == reverse("mfa_index")
    client.post(reverse("logout"))
    sign_in(newcomer, OWN)
    assert "管理者が設定した初期パスワードです" not in client.get(reverse("password_change")).text


def test_who_signs_in_where_somebody_with_a_first_password_gave_up_is_not_asked_for_another(newcomer, sign_in, client):
    TOTP.activate(newcomer, generate_totp_secret())
    assert sign_in(newcomer, FIRST).headers["Location"] == reverse("mfa_authenticate")
    colleague = person(Role.CLERK)
    colleague.set_password(PASSWORD)
    colleague.save(update_fields=["password"])
    sign_in(colleague)
    assert client.get("/search/").status_code == 200
    assert "管理者が設定した初期パスワードです" not in client.get(reverse("password_change")).text


def test_ones_own_password_is_no_first_one_wherever_it_is_set(client):
    admin = person(Role.ADMIN)
    client.force_login(admin)
    typed = {"username": admin.username, "name": admin.name, "is_active": "on", "new_password": PASSWORD}
    client.post(reverse("admin:organization_user_change", args=[admin.pk]), typed | {"change_reason": "変更"})
    admin.refresh_from_db()
    assert (admin.check_password(PASSWORD), admin.has_first_password) == (True, False)
