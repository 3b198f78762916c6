"""道すじのごまかし: no address leads out of the pages and the static files."""

import pytest

from nerima_core.organization.models import Role
from tests.organization.factories import person

pytestmark = [pytest.mark.django_db, pytest.mark.quick]


@pytest.mark.parametrize(
    "address",
    [
        "/static/../manage.py",
        "/static/%2e%2e/manage.py",
        "/static/..%2fmanage.py",
        "/static/css/..%5c..%5cmanage.py",
        "/static//etc/passwd",
        "/static/",
        "/.git/config",
        "/manage.py",
        "/var/ward.sqlite3",
        "/files/..%2f..%2fmanage.py",
        "/files/0/",
    ],
)
def test_an_address_that_leads_elsewhere_leads_nowhere(client, address):
    client.force_login(person(Role.ADMIN))
    assert client.get(address).status_code == 404
