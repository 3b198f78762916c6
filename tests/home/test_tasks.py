"""要対応 and the ways to start: one table of what waits, whose numbers the menu repeats on every page."""

import re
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
from home.inbox import _arranged, _read
from home.worklist.rows import sections
from organization.models import Role, User
from reports.models import AnnualReport
from tests.incidents.factories import reported
from tests.organization.factories import AssignmentFactory, person
from tests.records import factories as files
from tests.registry.factories import activity_draft, registered_activity, submitted_activity
from web.menu_counts import MAX_AGE
from web.tasks import Task, TaskSource, queries, register
from web.tasks.queries import Found
from web.tasks.registry import sources_for

TODAY = date(2026, 6, 1)  # a Monday


def source(code, days, **fields):
    """The source of that code with a task for each number of days left; None: without a deadline."""
    one = next(one for one in sources_for(User(), TODAY) if one.code == code)
    left = [None if number is None else Countdown(number) for number in days]
    tasks = [Task(code, f"/{code}/{place}/", countdown=its, **fields) for place, its in enumerate(left)]
    return Found(one, User.objects.none(), len(tasks), tasks)


@pytest.fixture
def inbox(monkeypatch):
    """The list that such sources give."""

    def of(*found, room=50):
        for one in found:
            one.source.tasks, one.source.memo = list, ""
        monkeypatch.setattr(queries, "find_own", lambda sources, key: found)
        return _arranged(_read([], room), room)

    return of


def signed_in(user):
    client = Client()
    client.force_login(user)
    return client


def test_overdue_comes_first_then_by_day_under_four_headings(inbox):
    own = inbox(source("referrals", [-2, 0, 4, 5]), source("to_approve", [None]), source("inspections", [-9])).own
    assert [(words, [row.days for row in rows]) for words, rows in sections(own.rows, TODAY)] == [
        ("期限超過", [-9, -2]),
        ("本日中", [0]),
        ("今週（6月5日まで）", [3, 4]),
        ("来週以降", [5]),
    ]


@pytest.mark.parametrize(
    ("arrived", "target"),
    [
        (date(2026, 5, 29), date(2026, 6, 12)),
        (date(2026, 5, 24), date(2026, 6, 5)),
        (date(2026, 1, 5), date(2026, 1, 19)),
    ],
    ids=["two weeks after it arrived", "not on a Sunday", "it stays once it has passed"],
)
def test_undated_work_has_a_target_day(inbox, arrived, target):
    (row,) = inbox(source("to_register", [None], since=arrived)).own.rows
    assert row.target == target


def test_only_a_near_legal_deadline_stands_before_what_is_late_and_many_alike_are_one_row(inbox):
    own = inbox(source("inspections", range(-90, 0)), source("requests", [5, 20]), source("drafts", [None])).own
    assert [(words, [(row.days, row.size) for row in rows]) for words, rows in sections(own.rows, TODAY)] == [
        ("法定の期限", [(5, 1)]),
        ("期限超過", [(-90, 90)]),
        ("来週以降", [(7, 1), (20, 1)]),
    ]
    assert (own.more, own.total) == (0, 93)


def test_two_kinds_of_records_that_end_in_numbers_are_both_counted(inbox):
    own = inbox(source("ending", range(11)), source("ending", range(12))).own
    assert [row.size for row in own.rows] == [11, 12]


def test_sources_that_share_a_code_and_so_a_list_are_of_one_class():
    kinds = {(one.code, type(one)) for one in sources_for(User(), TODAY)}
    assert len(kinds) == len(dict(kinds))


def test_a_legal_deadline_in_its_last_week_keeps_its_own_row(inbox):
    own = inbox(source("requests", range(-4, 30))).own
    assert [(row.days, row.size) for row in own.rows] == [*((days, 1) for days in range(-4, 8)), (8, 22)]


def test_what_has_no_room_is_counted_and_hides_no_other_source(inbox):
    own = inbox(source("referrals", range(-9, 0)), source("drafts", [None]), room=4).own
    assert ([row.source.code for row in own.rows], own.more, own.total) == (["referrals"] * 3 + ["drafts"], 6, 10)


def test_what_others_owe_is_folded_until_it_is_late_and_then_a_reminder(inbox):
    found = inbox(source("surveys_under_way", [-1, 0, 3]), source("scheduled", [None]))
    assert [(row.days, row.task.verb) for row in found.own.rows] == [(-1, "状況調査の回答を督促する")]
    assert (found.awaited.total, found.counts()) == (3, {"home": 1})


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
    person(Role.SECRETARIAT)
    both = {"proposal_list": 1, "incident_list": 1}
    for role, counts in ((Role.OFFICE, both | {"activity_list": 1}), (Role.CLERK, both)):
        client = signed_in(person(role, department))
        home = client.get(reverse("home"))
        total = sum(counts.values())
        assert (f"ホーム（要対応 {total}件）" in home.text, "data-counts" in home.text) == (True, False)
        assert client.get(reverse("menu_counts")).json() == counts | {"home": total}
        assert len(home.context["inbox"].own.rows) == total


@pytest.mark.django_db
def test_the_count_of_the_last_home_is_kept_less_ones_own_steps_but_not_for_long_or_for_another_role(monkeypatch):
    department = files.section("収納課")
    clerk = person(Role.CLERK, department)
    draft, client = activity_draft(department), signed_in(clerk)
    activity_draft(department, name="二つ目の業務")

    def shown():
        page = client.get(reverse("proposal_list")).text
        is_fetched = f'data-counts="{reverse("menu_counts")}"' in page
        return "fetched" if is_fetched else int(re.search(r"ホーム（要対応 (\d+)件）", page)[1])

    assert shown() == "fetched"
    client.get(reverse("menu_counts"))
    activity_draft(department, name="他の人が作成した業務")
    assert shown() == 2
    for _ in range(2):
        client.post(reverse("submit_activity", args=[draft.pk]))
        assert shown() == 1
    with monkeypatch.context() as later:
        now = time.time()
        later.setattr(time, "time", lambda: now + MAX_AGE + 1)
        assert shown() == "fetched"
    client.get(reverse("home"))
    assert shown() == 2
    AssignmentFactory(user=clerk, department=department, role=Role.HEAD)
    assert shown() == "fetched"


@pytest.mark.django_db
def test_the_auditor_s_home_leads_straight_to_each_register(client):
    routes = ["activity_list", "personal_file_list", "linkage_list", "unusual_changes"]
    for role, expected in ((Role.AUDITOR, routes), (Role.OFFICE, [])):
        client.force_login(person(role))
        main = client.get(reverse("home")).text.partition("<main")[2]
        assert [route for route in routes if f'href="{reverse(route)}"' in main] == expected


@pytest.mark.django_db
def test_each_role_finds_its_ways_to_start(client):
    def buttons(user):
        client.force_login(user)
        return {one.label: one.css for one in client.get(reverse("home")).context["buttons"]}

    clerk, office = person(Role.CLERK), person(Role.OFFICE)
    assert buttons(clerk) == {"事故を報告": "btn-d"}
    assert [tile.url for tile in shortcuts.starts(clerk)] == [
        *map(reverse, ["create_activity", "create_personal_file", "choose_change"]),
        *(
            f"{reverse('find_procedures')}?kind={code}"
            for code in ("outsourcing", "linkage", "out-of-purpose", "provision")
        ),
        reverse("find_procedures"),
    ]
    assert shortcuts.starts(office) == []
    assert buttons(person(Role.SECRETARIAT)) == {"会議を登録": ""}
    assert buttons(office) == {"運用状況を作成": "", "事故を報告": "btn-d", "請求を受付": ""}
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
    assert client.get(reverse("home")).context["inbox"].own.total == 0
    AssignmentFactory(user=user, department=department, role=Role.OFFICE)
    assert client.get(reverse("home")).context["inbox"].own.total == 1
