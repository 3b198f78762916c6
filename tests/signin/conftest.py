"""What the tests of signing in share: somebody with a password, and time that goes on."""

from time import time

import pytest
from allauth.mfa.totp.internal.auth import format_hotp_value, hotp_value

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.signin import visits
from nerima_core.signin.models import SecondFactorRule
from tests.client import Client
from tests.organization.factories import DepartmentFactory, person

PASSWORD = "kagi-wa-hitotsu"


@pytest.fixture
def clerk():
    """A clerk who can sign in by password."""
    user = person(Role.CLERK, DepartmentFactory())
    user.set_password(PASSWORD)
    user.save(update_fields=["password"])
    return user


@pytest.fixture
def sign_in(client):
    """Sends the sign-in page; gives back the answer."""

    def send(user, password=PASSWORD, **more):
        return client.post("/login/", {"username": getattr(user, "username", user), "password": password, **more})

    return send


@pytest.fixture
def later(monkeypatch):
    """Lets so many minutes go by for who is signed in."""
    return lambda minutes: monkeypatch.setattr(visits, "time", lambda: time() + minutes * 60)


@pytest.fixture
def rule():
    """Asks a second factor of a role."""

    def write(role, **period):
        row = SecondFactorRule(role=role, basis="情報セキュリティ対策基準", **period)
        row.full_clean()
        return row.save_as(SYSTEM, action="edit_organization")

    return write


def code_of(secret, *, steps=0):
    """What the application with this secret shows now, or so many half minutes later."""
    return format_hotp_value(hotp_value(secret, int(time()) // 30 + steps))


@pytest.fixture
def client_of():
    """Another browser, in which somebody is signed in."""

    def window(user):
        client = Client()
        client.force_login(user)
        return client

    return window
