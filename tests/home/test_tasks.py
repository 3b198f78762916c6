"""要対応 and the ways to start: one table of what waits, whose numbers the menu repeats on every page."""

import re
import time
from dataclasses import replace
from datetime import date

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.urls import reverse

from nerima_core.common.countdown import Countdown
from nerima_core.organization.models import Role, User
from nerima_core.web.menu_counts import MAX_AGE
from nerima_core.web.tasks import Task, TaskSource, queries, register
from nerima_core.web.tasks.queries import OpenTasks
from nerima_core.web.tasks.registry import sources_for
from nerima_privacy.home import shortcuts
from nerima_privacy.home.inbox import _build_inbox, _read
from nerima_privacy.home.worklist.week import collapsible_sections, sections
from registry.filing.procedure import transitions
from tests.client import Client
from tests.incidents.factories import reported
from tests.organization.factories import AssignmentFactory, person
from tests.records import factories as files
from tests.registry.factories import activity_draft, registered_activity, submitted_activity

TODAY = date(2026, 6, 1)  # a Monday


def source(code, days, today=TODAY, **fields):
    """The source of that code with a task for each number of days left; None: without a deadline."""
    one = next(one for one in sources_for(User(), today) if one.code == code)
    left = [None if number is None else Countdown(number) for number in days]
    tasks = [Task(code, f"/{code}/{place}/", countdown=its, **fields) for place, its in enumerate(left)]
    return OpenTasks(one, User.objects.none, len(tasks), tasks)


@pytest.fixture
def inbox(monkeypatch):
    """The list that such sources give."""

    def of(*found, room=50):
        for one in found:
            one.source.tasks, one.source.memo = list, ""
        monkeypatch.setattr(queries, "find_own", lambda sources, key: found)
        return _build_inbox(_read([], room), room)

    return of


def signed_in(user):
    client = Client()
    client.force_login(user)
    return client


def returned(department, name):
    return transitions.send_back(
        submitted_activity(department, name=name), reason="見本の理由", actor=person(Role.OFFICE)
    )


def headed(own, today=TODAY):
    return [(words, [(row.days, row.size) for row in rows]) for words, rows in sections(own.current.rows, today)]


def test_rows_are_what_is_late_due_this_week_or_under_review_and_the_rest_is_folded_by_kind(inbox):
    own = inbox(
        source("referrals", [-2, 0, 4, 8, 9]),
        source("to_register", [None], since=TODAY),
        source("inspections", [-9, 30]),
        source("activities_to_number", [None], since=date(2023, 4, 7)),
    ).own
    assert headed(own) == [
        ("期限超過", [(-9, 1), (-2, 1)]),
        ("今週（6月5日まで）", [(0, 1), (4, 1)]),
        ("審査・承認待ち", [(14, 1)]),
    ]
    assert [(fold.kind, fold.total, fold.nearest_day) for fold in collapsible_sections(own)] == [
        ("請求・事故・苦情", 2, date(2026, 6, 9)),
        ("台帳・手続", 1, date(2026, 7, 1)),
        ("データの整備", 1, None),
    ]


@pytest.mark.parametrize(
    ("today", "last", "heading"),
    [(date(2026, 6, 5), 5, "期限が近いもの（6月10日まで）"), (date(2026, 12, 28), 9, "期限が近いもの（1月6日まで）")],
)
def test_the_rows_reach_three_working_days_ahead(inbox, today, last, heading):
    own = inbox(source("referrals", [last, last + 1], today)).own
    assert headed(own, today) == [(heading, [(last, 1)])]


@pytest.mark.parametrize("code", ["file_duties", "amendments_to_file", "remedies", "matters", "appeals"])
def test_a_legal_duty_without_a_fixed_day_has_its_own_row_at_once(inbox, code):
    own = inbox(source(code, [None] * 12, since=TODAY)).own
    assert [(words, len(rows)) for words, rows in headed(own)] == [("速やかに行うもの", 12)]


def test_the_legal_duties_of_a_whole_import_share_a_row(inbox):
    assert headed(inbox(source("file_duties", [None] * 300, since=TODAY)).own) == [("速やかに行うもの", [(7, 300)])]


def test_a_hand_over_stands_behind_the_legal_deadlines_and_takes_no_unread_task_along(inbox):
    requests = source("requests", [3, *range(20, 80)])
    requests.items[49] = replace(requests.items[49], is_handed_over=True)  # the last that is read
    own = inbox(requests, source("referrals", [9], is_handed_over=True)).own
    assert headed(own) == [("今週（6月5日まで）", [(3, 1)]), ("届いた照会・回答", [(9, 1), (68, 1)])]


def test_a_returned_renewal_is_a_row_long_before_its_day(inbox):
    assert headed(inbox(source("renewals", [60], state=("returned", "差戻し"))).own) == [("差戻し", [(60, 1)])]


def test_a_later_deadline_does_not_fold_the_same_deed_that_another_source_has_due(inbox):
    same = {"key": "paper:1", "case": "request:1"}
    own = inbox(source("requests", [20], **same), source("papers_to_send", [None], since=TODAY, **same)).own
    assert [(row.days, row.following) for row in own.current.rows] == [(20, [])]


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


@pytest.mark.parametrize(("code", "days"), [("papers_to_approve", 0), ("stay_applications", -3)])
def test_only_urgent_work_of_friday_is_late_on_monday(inbox, code, days):
    (row,) = inbox(source(code, [None], since=date(2026, 5, 29))).own.rows
    assert row.days == days


def test_many_alike_share_a_row_that_holds_none_of_a_later_week(inbox):
    own = inbox(source("inspections", range(-20, 70))).own
    assert headed(own) == [("期限超過", [(-20, 25)])]
    assert ([fold.total for fold in collapsible_sections(own)], own.more) == ([65], 0)


def test_two_kinds_of_records_that_end_in_numbers_are_both_counted(inbox):
    own = inbox(source("ending", range(20, 31)), source("ending", range(20, 32))).own
    assert [row.size for row in own.rows] == [11, 12]


def test_sources_that_share_a_code_and_so_a_list_are_of_one_class():
    kinds = {(one.code, type(one)) for one in sources_for(User(), TODAY)}
    assert len(kinds) == len(dict(kinds))


@pytest.mark.parametrize("code", ["requests", "incident_clocks", "matters"])
def test_no_legal_deadline_within_a_week_is_folded_shared_or_cut_off(inbox, code):
    late = [source(other, range(-10, 0)) for other in ("referrals", "measures", "surveys", "spreads", "follow_ups")]
    own = inbox(source(code, range(-4, 30)), *late).own
    legal = [(row.days, row.size) for row in own.current.rows if row.source.code == code]
    assert legal == [(days, 1) for days in range(-4, 8)]
    assert [fold.total for fold in collapsible_sections(own)] == [22]


def test_what_has_no_room_is_counted_and_hides_no_other_source(inbox):
    own = inbox(source("referrals", range(-9, 0)), source("measures", range(-9, 0)), source("drafts", [2]), room=12).own
    assert (len(own.rows), own.rows[-1].source.code, own.more, own.total) == (12, "drafts", 7, 19)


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
def test_the_menu_counts_the_rows_alone_and_a_case_that_waits_in_two_ways_once():
    department = files.section("収納課")
    business = registered_activity(department).activity
    activity_draft(department)
    for make in (files.submitted, files.accepted):
        make(department=department, activity=business)
    submitted_activity(department)
    reported(department)
    person(Role.SECRETARIAT)
    both = {"activity_list": 1, "incident_list": 1}
    for role, counts, rows in (
        (Role.OFFICE, both | {"proposal_list": 1, "activity_list": 2}, 3),
        (Role.CLERK, both, 1),
    ):
        client = signed_in(person(role, department))
        home = client.get(reverse("home"))
        total = len(home.context["inbox"].own.current.rows)
        assert total == rows
        assert (f"ホーム（要対応 {total}件）" in home.text, "data-counts" in home.text) == (True, False)
        assert client.get(reverse("menu_counts")).json() == counts | {"home": total}
        assert len(home.context["inbox"].own.rows) == sum(counts.values())


@pytest.mark.django_db
def test_the_count_of_the_last_home_is_kept_less_ones_own_steps_but_not_for_long_or_for_another_role(monkeypatch):
    department = files.section("収納課")
    clerk = person(Role.CLERK, department)
    draft, client = returned(department, "一つ目の業務"), signed_in(clerk)
    returned(department, "二つ目の業務")

    def shown():
        page = client.get(reverse("proposal_list")).text
        is_fetched = f'data-counts="{reverse("menu_counts")}"' in page
        return "fetched" if is_fetched else int(re.search(r"ホーム（要対応 (\d+)件）", page)[1])

    assert shown() == "fetched"
    client.get(reverse("menu_counts"))
    returned(department, "他の人が作成した業務")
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
def test_the_auditor_s_and_the_office_s_home_lead_straight_to_each_register(client):
    routes = ["activity_list", "personal_file_list", "linkage_list", "unusual_changes"]
    for role, expected in ((Role.AUDITOR, routes), (Role.OFFICE, routes[:3]), (Role.CLERK, [])):
        client.force_login(person(role))
        main = client.get(reverse("home")).text.partition("<main")[2]
        assert [route for route in routes if f'href="{reverse(route)}"' in main] == expected


@pytest.mark.django_db
def test_each_role_finds_its_ways_to_start(client):
    def buttons(user):
        client.force_login(user)
        return {one.label: one.css for one in client.get(reverse("home")).context["buttons"]}

    clerk, office = person(Role.CLERK), person(Role.OFFICE)
    assert buttons(clerk) == {}
    assert [tile.url for tile in shortcuts.filing_shortcuts(clerk)] == [
        *map(reverse, ["create_activity", "create_personal_file", "choose_change"]),
        *(
            f"{reverse('find_procedures')}?kind={code}"
            for code in ("outsourcing", "linkage", "out-of-purpose", "provision")
        ),
        reverse("find_procedures"),
        reverse("report_incident"),
    ]
    assert shortcuts.filing_shortcuts(office) == []
    assert buttons(person(Role.SECRETARIAT)) == {"会議を登録": ""}
    assert "管理サイト" in buttons(person(Role.ADMIN))
    assert buttons(office) == {"事故を報告": "btn-d", "請求を受付": ""}


@pytest.mark.django_db
def test_a_role_that_was_given_today_shows_on_the_next_visit(client):
    department = files.section("収納課")
    files.submitted(department=department)
    user = person(Role.AUDITOR, department)
    client.force_login(user)
    assert client.get(reverse("home")).context["inbox"].own.total == 0
    AssignmentFactory(user=user, department=department, role=Role.OFFICE)
    assert client.get(reverse("home")).context["inbox"].own.total == 1
