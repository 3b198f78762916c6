"""A small municipality adds a 課 in the form that needs it."""

from datetime import date

import pytest
from django.urls import reverse
from lxml import html

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role
from registry.records.models import Proposal
from tests.organization.factories import AssignmentFactory, person
from tests.organization.one_officer import choose_one_officer
from tests.records.factories import section
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db


@pytest.fixture
def officer(client):
    choose_one_officer(started_on=date(2025, 4, 1))
    user = person(Role.OFFICE, office := section("総務課"))
    AssignmentFactory(user=user, department=office, role=Role.ADMIN)
    client.force_login(user)
    return user


def send(client, **typed):
    return client.post(reverse("create_proposal"), {"title": "委託"} | typed)


def test_every_form_with_a_department_offers_it_but_not_to_who_keeps_no_chart(client, officer):
    seed_layouts(SYSTEM)
    routes = ["create_activity", "create_personal_file", "create_proposal", "receive_request", "report_incident"]
    urls = [*map(reverse, [*routes, "receive_complaint"]), f"{reverse('find_procedures')}?kind=linkage"]
    assert [url for url in urls if 'name="new_department"' not in client.get(url).text] == []
    client.force_login(person(Role.OFFICE, section("総務課")))
    assert "new_department" not in client.get(reverse("create_proposal")).text
    assert send(client, new_department="住民課").status_code == 422


def test_it_is_added_with_the_step_and_once(client, officer):
    for title in ("委託", "別の委託"):
        assert send(client, title=title, new_department="住民課").status_code == 303
    added = Department.objects.get(name="住民課")
    assert [one.department for one in Proposal.objects.all()] == [added, added]
    assert (added.head_title, added.parent) == ("住民課長", Department.objects.get(parent=None))


def test_a_refused_form_adds_nothing_and_keeps_the_name(client, officer):
    other, before = section("福祉課"), Department.objects.count()
    for typed, words in [
        ({"title": ""}, "件名を入力してください"),
        ({"new_department": "課" * 81}, "80文字以内"),
        (
            {"department": max(other, officer.assignments.first().department, key=lambda one: one.name).pk},
            "どちらか一方",
        ),
    ]:
        response = send(client, **{"new_department": "住民課"} | typed)
        page = html.fromstring(response.text)
        assert (response.status_code, words in response.text, Department.objects.count()) == (422, True, before)
        assert page.xpath("//input[@name='new_department']/@value") == [typed.get("new_department", "住民課")]
        assert not page.xpath("//option[contains(., '住民課')]")


def test_the_former_ordinances_kinds_of_request_are_offered_only_where_there_may_be_any(client, officer):
    assert "中止請求" not in client.get(reverse("receive_request")).text
    choose_one_officer(started_on=None)
    assert "中止請求" in client.get(reverse("receive_request")).text
