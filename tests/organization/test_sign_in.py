"""ログイン: messages in the ward's words, what was typed kept, nothing told about whether a name exists."""

import pytest
from django.contrib.auth.hashers import Argon2PasswordHasher, MD5PasswordHasher
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_privacy.settings import base
from tests.organization.factories import UserFactory

pytestmark = [pytest.mark.django_db, pytest.mark.quick]
PASSWORD = "kagi-wa-hitotsu"


@pytest.fixture
def user():
    user = UserFactory(username="shuno")
    user.set_password(PASSWORD)
    user.save(update_fields=["password"])
    return user


def test_the_right_password_leads_to_the_first_page(client, user):
    answer = client.post(reverse("login"), {"username": "shuno", "password": PASSWORD})
    assert answer.headers["Location"] == reverse("home")


@pytest.mark.parametrize("typed", [{"username": "shuno", "password": "x"}, {"username": "dare", "password": PASSWORD}])
def test_a_wrong_name_and_a_wrong_password_are_answered_alike(client, user, typed):
    answer = client.post(reverse("login"), typed)
    assert typed["username"] in answer.text
    assert len(answer.context["form"].non_field_errors()) == 1


@pytest.mark.parametrize("who", ["known", "unknown", "left", "new"])
def test_a_refusal_takes_the_same_work_whoever_it_is(client, user, monkeypatch, who):
    """The hash is what takes time: one each, so that nobody can tell by the clock which names exist."""
    for name, is_active, password in (("left", False, PASSWORD), ("new", True, None)):
        other = UserFactory(username=name, is_active=is_active)
        other.set_password(password)
        other.save(update_fields=["password"])
    hashed, encode = [], MD5PasswordHasher.encode
    monkeypatch.setattr(MD5PasswordHasher, "encode", lambda *given: hashed.append(1) or encode(*given))
    client.post(reverse("login"), {"username": "shuno" if who == "known" else who, "password": "chigau"})
    assert len(hashed) == 1


def test_a_hash_of_an_earlier_release_signs_in_and_is_stored_anew_at_owasps_costs(client, user, settings):
    settings.PASSWORD_HASHERS = base.PASSWORD_HASHERS
    user.password = Argon2PasswordHasher().encode(PASSWORD, "the-salt-of-a-stored-hash")
    user.save(update_fields=["password"])
    client.post(reverse("login"), {"username": "shuno", "password": PASSWORD})
    user.refresh_from_db()
    assert user.password.startswith("argon2$argon2id$v=19$m=19456,t=2,p=1$")
    assert client.get(reverse("home")).wsgi_request.user == user


def test_an_empty_box_is_named(client):
    text = client.post(reverse("login"), {"username": "", "password": ""}).text
    assert "このフィールドは必須です" not in text
    assert "利用者名を入力してください。" in text


def test_somebody_who_has_left_cannot_sign_in(client, user):
    user.is_active = False
    user.save_as(SYSTEM, action="edit_organization", reason="退職")
    client.post(reverse("login"), {"username": "shuno", "password": PASSWORD})
    assert "_auth_user_id" not in client.session
