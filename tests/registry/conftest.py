"""What the tests of 業務登録 share."""

from collections.abc import Callable

import pytest

from nerima_core.organization.models import Department, User
from tests.client import Client
from tests.organization.factories import DepartmentFactory


@pytest.fixture
def department() -> Department:
    """The department that the businesses of the test belong to."""
    return DepartmentFactory(name="学校教育支援センター")


@pytest.fixture
def sign_in() -> Callable[[User], Client]:
    """A browser in which this person is signed in."""

    def make(user: User) -> Client:
        client = Client()
        client.force_login(user)
        return client

    return make
