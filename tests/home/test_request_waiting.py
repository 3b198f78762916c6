"""はじめの画面: what the office has to decide, the nearest day first, by number alone."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.organization.models import Role
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from tests.disclosures.factories import PERSON, received
from tests.disclosures.standing import closed
from tests.home import dashboards
from tests.home.dashboards import days_left
from tests.organization.factories import person

pytestmark = pytest.mark.django_db


def groups(user, day):
    return dashboards.groups(user, day, "requests")


def waiting(user):
    found = groups(user, timezone.localdate())
    return {group.code: [(row.title, days_left(row)) for row in group.rows] for group in found}


def test_the_nearest_day_stands_first():
    today = timezone.localdate()
    fresh, late = received(today), received(today - timedelta(days=35))
    office = person(Role.OFFICE)
    assert waiting(office) == {"requests": [(str(late), -5), (str(fresh), 30)]}
    page = Visitor(office).get(reverse("home")).content.decode()
    assert late.number in page
    assert PERSON["name"] not in page


def test_what_may_be_erased_waits_too():
    old = closed(years=1, on=date(2024, 7, 1))
    assert waiting(person(Role.OFFICE)) == {"requests_to_erase": [(str(old), None)]}


def test_nobody_else_is_asked():
    received()
    assert [waiting(person(role)) for role in (Role.CLERK, Role.AUDITOR, Role.IT)] == [{}] * 3


def test_the_first_page_asks_the_same_for_many_as_for_one():
    office = Visitor(person(Role.OFFICE))
    received()
    few = statements(lambda: office.get(reverse("home")))
    for _ in range(12):
        received()
    assert statements(lambda: office.get(reverse("home"))) == few


def test_a_requests_page_counts_the_days_to_its_deadline_once():
    case = received(timezone.localdate())
    page = html.fromstring(Visitor(person(Role.OFFICE)).get(case.get_absolute_url()).text)
    assert len(page.find_class("due")) == 1
