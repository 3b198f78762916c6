"""What the tests of departments and people share."""

import pytest

from tests.client import Client


@pytest.fixture
def sign_in():
    """A browser in which this person is signed in."""

    def make(user):
        client = Client()
        client.force_login(user)
        return client

    return make
