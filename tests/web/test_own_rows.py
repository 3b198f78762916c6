"""A department's staff switch between their own rows and the whole ward's with one press."""

import pytest
from django.urls import reverse
from lxml import html

from nerima_core.organization.models import Role
from registry.records.sheets.kinds import KINDS, OUTSOURCING
from tests.organization.factories import person
from tests.records.factories import migrated

pytestmark = pytest.mark.django_db
LISTS = ["activity_list", "personal_file_list", "collecting_form_list", *(kind.list_page for kind in KINDS.values())]


def switch(client, url):
    """Return the address of the switch, which must be in view beside the heading."""
    links = html.fromstring(client.get(url).text).xpath("//*[@aria-label='絞込み']/a[contains(., '自課')]/@href")
    return links[0] if links else None


def test_a_clerk_narrows_the_contracts_to_the_own_department_and_back(client):
    own = migrated(OUTSOURCING, subject="自課の委託")
    migrated(OUTSOURCING, subject="他課の委託")
    client.force_login(person(Role.CLERK, own.department))
    url = reverse("outsourcing_list")
    narrowed = url + switch(client, f"{url}?q=委託")
    widened = url + switch(client, narrowed)
    shown = [
        [name in client.get(one).text for name in ("自課の委託", "他課の委託")] for one in (url, narrowed, widened)
    ]
    assert shown == [[True, True], [True, False], [True, True]]
    assert "q=" in widened


def test_every_register_offers_the_switch_to_a_department_and_not_to_the_office(client):
    for role, wanted in ((Role.HEAD, "?own=1"), (Role.OFFICE, None)):
        client.force_login(person(role))
        assert {name: switch(client, reverse(name)) for name in LISTS} == dict.fromkeys(LISTS, wanted)
