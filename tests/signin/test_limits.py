"""頻度の制限: who asks too often waits a minute."""

import pytest
from django.core.cache import caches
from django.urls import reverse

from nerima_core.organization.models import Role
from nerima_core.signin import limits
from tests.organization.factories import person
from tests.security.addresses import url_patterns

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]


@pytest.fixture(autouse=True)
def _two_in_one_minute(settings, monkeypatch):
    monkeypatch.setattr(limits, "time", lambda: 1_800_000_010.5)  # else a test that begins late in one ends in the next
    settings.REQUESTS_A_MINUTE = {"login": 2, "search": 2, "print": 2, "public": 2}
    caches["counts"].clear()


def asked(client, name, times=3, **how):
    """The status of each of some requests for a page."""
    return [client.get(reverse(name), **how).status_code for _ in range(times)]


def test_the_third_search_of_a_person_waits_and_another_persons_does_not(client_of):
    busy, other = client_of(person(Role.OFFICE)), client_of(person(Role.AUDITOR))
    assert asked(busy, "search") == [200, 200, 429]
    assert asked(other, "search", times=1) == [200]
    assert asked(busy, "home") == [200, 200, 200]
    assert 1 <= int(busy.get(reverse("search")).headers["Retry-After"]) <= 60


def test_the_published_pages_count_by_address(client):
    assert asked(client, "public_open_data") == [200, 200, 429]
    assert asked(client, "public_open_data", times=1, REMOTE_ADDR="192.0.2.7") == [200]


def test_behind_a_proxy_the_address_is_the_one_that_the_proxy_saw(client, settings):
    settings.ALLAUTH_TRUSTED_PROXY_COUNT = 1
    seen = [{"HTTP_X_FORWARDED_FOR": f"192.0.2.1{made_up}, 198.51.100.7"} for made_up in range(3)]
    assert [client.get(reverse("public_open_data"), **how).status_code for how in seen] == [200, 200, 429]


def test_the_sign_in_page_may_be_looked_at_but_not_sent_without_end(client):
    assert asked(client, "login") == [200, 200, 200]
    sent = [client.post(reverse("login"), {"username": "x", "password": "y"}).status_code for _ in range(3)]
    assert sent == [200, 200, 429]


def test_every_sheet_counts_as_a_print():
    sheets = {entry.name for entry in url_patterns() if str(entry.pattern).endswith((".pdf", "print/"))}
    assert {"print_record", "public_entry_pdf", "print_letter"} <= sheets
    assert {limits.sort_of(name) for name in sheets} == {"print"}
