"""要対応 and the ways to start: one table of what waits, whose numbers the menu repeats on every page."""

import time
from datetime import date

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from common import fiscal_year
from common.countdown import Countdown
from history.writing import SYSTEM
from home import shortcuts
from home.dashboard import Group, table, to_do
from organization.models import Role, User
from registry.services import return_activity, submit_activity
from reports.models import AnnualReport
from tests.incidents.factories import reported
from tests.organization.factories import AssignmentFactory, person
from tests.records import factories as files
from tests.registry.factories import activity_draft, registered_activity, submitted_activity
from web.tasks import Task, TaskSource, register
from web.tasks.registry import sources_for


def source(code):
    return next(one for one in sources_for(User(), date.min) if one.code == code)


def task(url, left):
    return Task(url, url, countdown=None if left is None else Countdown(left))


def group(code, days, total=0):
    rows = [task(f"/{code}/{place}/", left) for place, left in enumerate(days)]
    return Group(source(code), rows, total or len(rows))


def days(lines):
    return [row.countdown and row.countdown.days for _, row in lines]


def signed_in(user):
    client = Client()
    client.force_login(user)
    return client


def test_the_nearest_deadline_comes_first_and_a_long_group_hides_no_other():
    found = table([group("drafts", [None]), group("inspections", range(-9, 0), 30), group("referrals", [2])], room=5)
    assert days(found.shown) == [-9, -8, -7, 2, None]
    assert (len(found.folded), [one.code for one in found.cut], found.total) == (6, ["inspections"], 32)


def test_a_case_keeps_its_deadline_and_legal_deadlines_within_a_week_are_tasks():
    incidents = [
        Group(source(code), [task("/incidents/1/", left)], 1)
        for code, left in (("incidents_to_accept", None), ("incident_clocks", 3))
    ]
    found = to_do([*incidents, group("requests", [7, 8, None], 20), group("scheduled", [None])])
    assert (days(found.shown), found.total) == ([3, 7], 2)


def test_a_legal_deadline_in_its_last_week_is_never_folded_and_more_than_were_read_are_not_lost():
    found = to_do([group("inspections", range(-9, 0)), group("requests", [7] * 10, 14)])
    assert (days(found.shown).count(7), [one.code for one in found.cut], found.total) == (10, ["requests"], 23)


@pytest.mark.parametrize(
    "declared",
    [
        {"actions": ("accept_proposal",)},
        {"actions": ("accept",), "counted_in": None},
        {"actions": (), "counted_in": "x"},
    ],
)
def test_a_source_that_would_be_counted_nowhere_or_be_nobodys_is_refused(declared):
    with pytest.raises(ImproperlyConfigured):
        register(TaskSource, code="new", order=0, **declared)


@pytest.mark.django_db
def test_the_menu_counts_what_the_dashboard_lists_and_a_case_that_waits_in_two_ways_once():
    department = files.section("収納課")
    business = registered_activity(department).activity
    for make in (files.draft, files.submitted, files.accepted):
        make(department=department, activity=business)
    submitted_activity(department)
    reported(department)
    both = {"proposal_list": 1, "incident_list": 1}
    for role, counts in ((Role.OFFICE, both | {"activity_list": 1}), (Role.CLERK, both)):
        client = signed_in(person(role, department))
        home = client.get(reverse("home"))
        assert ("案件（要対応 1件）" in home.text, "data-counts" in home.text) == (True, False)
        assert client.get(reverse("menu_counts")).json() == counts
        assert home.context["to_do"].total == sum(counts.values())


@pytest.mark.django_db
def test_the_counts_are_kept_for_a_minute_but_not_after_ones_own_write_or_for_another_role(monkeypatch):
    department = files.section("収納課")
    clerk = person(Role.CLERK, department)
    draft, client = activity_draft(department), signed_in(clerk)

    def shown():
        page = client.get(reverse("proposal_list")).text
        return "fetched" if f'data-counts="{reverse("menu_counts")}"' in page else page.count("業務登録（要対応 1件）")

    assert shown() == "fetched"
    client.get(reverse("menu_counts"))
    activity_draft(department, name="他の人が作成した業務")
    assert shown() == 1
    with monkeypatch.context() as later:
        now = time.time()
        later.setattr(time, "time", lambda: now + 62)
        assert shown() == "fetched"
    client.post(reverse("submit_activity", args=[draft.pk]))
    assert shown() == "fetched"
    client.get(reverse("menu_counts"))
    assert shown() != "fetched"
    AssignmentFactory(user=clerk, department=department, role=Role.HEAD)
    assert shown() == "fetched"


@pytest.mark.django_db
def test_what_arrived_since_the_last_visit_is_never_folded_away():
    department, office = files.section("収納課"), person(Role.OFFICE)
    waiting = [submitted_activity(department, name=f"業務{number}") for number in range(11)]

    def shown(client):
        return [row.title for _, row in client.get(reverse("home")).context["to_do"].shown]

    client, first = signed_in(office), [f"業務{number}" for number in range(7)]
    assert shown(client) == first
    submitted_activity(department, name="新着")  # beyond the ten that are read
    submit_activity(return_activity(waiting[8], reason="誤り", actor=office), actor=SYSTEM)
    elsewhere = signed_in(office)
    assert shown(elsewhere) == shown(elsewhere) == [*first, "業務8", "新着"]
    assert shown(signed_in(office)) == first


@pytest.mark.django_db
def test_each_role_finds_its_ways_to_start_and_at_most_one_primary_button(client):
    def buttons(user):
        client.force_login(user)
        return {one.label: one.css for one in client.get(reverse("home")).context["buttons"]}

    clerk, office = person(Role.CLERK), person(Role.OFFICE)
    assert buttons(clerk) == {"事故を報告": "btn-d"}
    assert [tile.url for tile in shortcuts.tiles(clerk)][1:] == [
        *(
            f"{reverse('find_procedures')}?kind={code}"
            for code in ("outsourcing", "linkage", "out-of-purpose", "provision")
        ),
        reverse("find_procedures"),
    ]
    assert shortcuts.tiles(office) == []
    assert buttons(person(Role.SECRETARIAT)) == {"会議を登録": "btn-p"}
    assert buttons(office) == {"運用状況を作成": "btn-n", "事故を報告": "btn-d", "請求を受付": "btn-p"}
    today = timezone.localdate()
    issued = AnnualReport(
        fiscal_year=fiscal_year.of(today) - 1, status="issued", issued_on=today, printed={"sheet": {}}
    )
    issued.save_as(SYSTEM, action="issue_annual_report")
    assert list(buttons(office)) == ["事故を報告", "請求を受付"]


@pytest.mark.django_db
def test_a_role_that_was_given_today_shows_on_the_next_visit(client):
    department = files.section("収納課")
    files.submitted(department=department)
    user = person(Role.AUDITOR, department)
    client.force_login(user)
    assert client.get(reverse("home")).context["to_do"].total == 0
    AssignmentFactory(user=user, department=department, role=Role.OFFICE)
    assert client.get(reverse("home")).context["to_do"].total == 1
