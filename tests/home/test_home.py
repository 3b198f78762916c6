"""はじめの画面: what waits for each role, in a fixed number of statements."""

from datetime import date, timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from oversight.audits.models import TrailCheck
from registry.filing.procedure import transitions
from registry.records.models import ReminderDay
from registry.records.proposals.services import steps
from registry.records.proposals.services.drafting import edit_proposal
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from registry.records.states import Status
from tests.client import Client
from tests.ending import end_transaction
from tests.home.dashboards import days_left, groups, listed
from tests.organization.factories import person
from tests.records import factories as files
from tests.registry.factories import activity_draft, registered_activity, submitted_activity

pytestmark = pytest.mark.django_db


@pytest.fixture
def department():
    return files.section("収納課")


def opened(user):
    client = Client()
    client.force_login(user)
    return client.get(reverse("home"))


def waiting(user):
    """What stands on the first page of `user`: {code of the group: titles of its rows}."""
    return {code: [task.title for task in tasks] for code, tasks in listed(opened(user)).items()}


def titled(title, status, department, **values):
    """A file in `status` with a title of its own."""
    proposal = files.draft(department=department, **values)
    clerk = person(Role.CLERK, department)
    proposal = edit_proposal(proposal, title=title, filing_reason="", lock=proposal.lock, actor=clerk)
    if status == Status.DRAFT:
        return proposal
    proposal = steps.request_approval(proposal, actor=clerk)
    return proposal if status == Status.AWAITING_HEAD else files.carry_on(proposal, status)


def test_of_a_clerk_shows_drafts_with_returned_ones_first(client, department):
    returned = titled("差し戻された案件", Status.AWAITING_HEAD, department)
    steps.send_back_proposal(returned, reason="相手方の誤り", actor=person(Role.HEAD, department))
    titled("新しい下書き", Status.DRAFT, department)
    titled("承認待ち", Status.AWAITING_HEAD, department)
    titled("他課の下書き", Status.DRAFT, files.section("税務課"))
    assert waiting(person(Role.CLERK, department)) == {
        "drafts": ["差し戻された案件", "新しい下書き"],
        "unregistered": ["承認待ち"],
    }
    client.force_login(person(Role.CLERK, department))
    home = html.fromstring(client.get("/").content)
    assert home.xpath("//li/p[span[normalize-space() = '差戻し']]/a/text()") == ["差し戻された案件"]


def test_of_a_head_shows_what_waits_for_approval_but_not_the_drafts_of_clerks(department):
    titled("承認待ち", Status.AWAITING_HEAD, department)
    titled("担当の下書き", Status.DRAFT, department)
    titled("他課の承認待ち", Status.AWAITING_HEAD, files.section("税務課"))
    assert waiting(person(Role.HEAD, department)) == {"to_approve": ["承認待ち"]}


def test_of_the_office_shows_submitted_files_oldest_first_and_those_without_a_decision(department):
    for title, day in (("あと", date(2022, 1, 24)), ("さき", date(2021, 12, 20))):
        proposal = titled(title, Status.AWAITING_HEAD, department)
        steps.approve_proposal(proposal, actor=person(Role.HEAD, department), on=day)
    files.accepted()
    files.decided()
    titled("承認待ち", Status.AWAITING_HEAD, department)
    person(Role.SECRETARIAT)
    page = opened(person(Role.OFFICE))
    assert (list(listed(page)), list(listed(page, "awaited"))) == (["to_accept"], ["to_decide"])
    assert [(row.title, row.day) for row in listed(page)["to_accept"]] == [
        ("さき", date(2021, 12, 20)),
        ("あと", date(2022, 1, 24)),
    ]
    assert "他の課などの対応待ち 1件" in page.text


def test_of_the_office_shows_submitted_businesses_but_not_the_drafts_of_departments(department):
    submitted_activity(department, name="提出した業務")
    activity_draft(department, name="下書きの業務")
    registered_activity(department)
    person(Role.CLERK, department)
    assert waiting(person(Role.OFFICE)) == {"to_register": ["提出した業務"]}


def test_of_a_department_shows_its_businesses_that_came_back(department):
    version = submitted_activity(department, name="差し戻された業務")
    transitions.send_back(version, reason="対象者が広すぎます。", actor=person(Role.OFFICE))
    (task,) = listed(opened(person(Role.CLERK, department)))["activity_drafts"]
    assert (task.title, task.verb) == ("差し戻された業務", "差戻しに対応する")
    assert task.step_url == reverse("resume_activity", args=[version.pk])


@pytest.mark.parametrize("role", [Role.CLERK, Role.HEAD])
def test_of_the_providing_department_shows_what_it_is_asked_to_confirm_until_it_has_answered(role):
    proposal = files.submitted(OUT_OF_PURPOSE)
    provider = person(role, files.provider_of(proposal))
    assert waiting(provider) == {"confirmations": [proposal.title]}
    steps.confirm_provision(proposal.outofpurposeuseversions.get(), actor=provider)
    assert waiting(provider) == {}


def endings(user):
    return [group for group in groups(user) if "ending" in group.code]


def ending_on(last_day, department, **values):
    """A use in force whose 期間 ends on `last_day`."""
    days = {"period_from": format_date(last_day - timedelta(days=200)), "period_to": format_date(last_day)}
    use = files.UNDER_THE_ACT["out-of-purpose"] | files.CONFIRMED | days | values
    return files.accepted_under_the_act(files.draft(OUT_OF_PURPOSE, department=department, **use))


def test_shows_uses_that_end_within_ninety_days_to_their_department_and_the_office(department):
    today = timezone.localdate()
    for days in (-1, 0, 90, 91):
        ending_on(today + timedelta(days=days), department)
    ending_on(today + timedelta(days=5), files.section("税務課"))
    for user, expected in ((person(Role.CLERK, department), [0, 90]), (person(Role.OFFICE), [0, 5, 90])):
        (group,) = endings(user)
        assert ([days_left(row) for row in group.rows], group.total) == (expected, len(expected))
    for role in (Role.HEAD, Role.AUDITOR):
        assert endings(person(role, department)) == []


def test_shows_every_kind_of_record_that_ends_and_none_that_goes_on(department):
    last_day = timezone.localdate() + timedelta(days=30)
    period = {"period_from": "令和4年4月1日", "period_to": format_date(last_day), "continues_from": ""}
    files.decided(OUTSOURCING, department=department, contract_renewal="none", **period)
    goes_on = {"continuing_clause": "次年度以降も、同様とする。", "partner_name": "別の会社"}
    files.decided(OUTSOURCING, department=department, **period, **goes_on)
    files.decided(LINKAGE, department=department, linked_until=format_date(last_day))
    files.carry_on(files.submitted(PROVISION, department=department, **period), Status.REPORTED)
    (group,) = endings(person(Role.CLERK, department))
    assert sorted(row.detail.split("　")[0] for row in group.rows) == ["外部委託", "外部提供", "電算結合"]
    assert all(row.detail.endswith(department.full_name) for row in group.rows)


def test_leaves_out_a_use_that_a_change_already_follows(department):
    last_day = timezone.localdate() + timedelta(days=30)
    record = files.the_record(ending_on(last_day, department))
    longer = format_date(last_day + timedelta(days=365))
    start = format_date(last_day)
    files.accepted_under_the_act(files.change_of(record, period_from=start, period_to=longer))
    assert endings(person(Role.CLERK, department)) == []


def test_records_in_force_are_on_nobodys_home():
    files.decided()
    for role in (Role.AUDITOR, Role.IT, Role.SECRETARIAT, Role.ADMIN):
        assert files.LINKAGE_VALUES["activity_name"] not in opened(person(role)).text


def test_says_when_nothing_waits(department):
    assert "現在、対応が必要な事項はありません" in opened(person(Role.HEAD, department)).content.decode()


def test_many_alike_are_one_row_that_leads_to_each_of_them(client, department):
    for _ in range(12):
        activity_draft(department)
    titled("あとの案件", Status.DRAFT, department)
    client.force_login(person(Role.CLERK, department))
    page = client.get(reverse("home"))
    assert {code: len(tasks) for code, tasks in listed(page).items()} == {"drafts": 1, "activity_drafts": 1}
    assert ("台帳・手続<span>" in page.text, "12件を表示" in page.text) == (True, True)
    url = listed(page)["activity_drafts"][0].url
    assert [(name, len(rows)) for name, rows in client.get(url).context["groups"]] == [(department.full_name, 12)]
    for wrong in (f"{url}&department=x", "/?source=x", "/?source=to_accept"):
        assert "該当する事項は、現在ありません" in client.get(wrong).text


SOURCES = 14  # the office's home reads the sources of the copied facts, and again only after one has changed
# With nothing kept. Each app counts its sources by a query of its own, so that it can be kept apart.
# For the same reason, the relations of each of the six registers have one.
MOST = {Role.CLERK: 27, Role.HEAD: 23, Role.OFFICE: 33 + SOURCES, Role.AUDITOR: 5}


def test_asks_the_same_few_statements_with_three_and_with_twelve_rows(department):
    people = {role: person(role, department) for role in MOST}
    person(Role.SECRETARIAT)  # or its tasks would be the office's
    figures = []
    for more in (3, 9):
        for _ in range(more):
            activity_draft(department)
            submitted_activity(department)
            files.submitted(department=department)
        for number in range(2):
            files.draft(department=department)
            files.decided(department=department, activity_name=f"業務{more}の{number}")
            ending_on(timezone.localdate() + timedelta(days=9), department)
        figures.append({role: statements_of(user) for role, user in people.items()})
    assert figures[0] == figures[1]
    assert {role: figures[1][role] for role, most in MOST.items() if figures[1][role] > most} == {}


def statements_of(user):
    client = Client()
    client.force_login(user)
    with CaptureQueriesContext(connection) as statements:
        client.get(reverse("home"))
    return len(statements)


def test_of_the_auditor_shows_a_fault_of_the_trail_until_a_verification_finds_none():
    auditor, when = person(Role.AUDITOR), timezone.now()
    for faults, expected in ((0, {}), (2, {"trail_faults": ["異常2件"]}), (0, {})):
        check = TrailCheck(begun_at=when, ended_at=when, is_full=True, links=1, fault_count=faults)
        check.save_as(SYSTEM, action="check_trail")
        assert waiting(auditor) == expected


def test_a_second_visit_reads_no_register_and_the_first_after_a_write_shows_it(client, department):
    activity_draft(department)
    client.force_login(person(Role.CLERK, department))
    for total in (1, 2):
        end_transaction()
        assert client.get(reverse("home")).context["inbox"].own.total == total
        with CaptureQueriesContext(connection) as statements:
            client.get(reverse("home"))
        after_the_user = [one["sql"] for one in statements if not one["sql"].startswith('SELECT "organization_user"')]
        assert [sql for sql in after_the_user if "registry_activityversion" in sql] == []
        activity_draft(department)


def test_a_write_to_a_proposal_renews_only_the_tasks_that_read_proposals(client, department):
    client.force_login(person(Role.OFFICE))
    proposal = files.draft(department=department)
    end_transaction()
    client.get(reverse("home"))
    steps.approve_proposal(steps.request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate())
    end_transaction()
    with CaptureQueriesContext(connection) as statements:
        assert [task.title for task in listed(client.get(reverse("home")))["to_accept"]] == [proposal.title]
    read = "".join(one["sql"] for one in statements)
    assert [
        table for table in ("disclosures_disclosurerequest", "incidents_incident", "audits_audit") if table in read
    ] == []


def test_an_earlier_reminder_brings_an_ending_to_a_home_that_was_kept(client, department):
    client.force_login(person(Role.CLERK, department))
    today = timezone.localdate()
    for days in (9, 120):
        ending_on(today + timedelta(days=days), department)
    for total in (1, 2):
        end_transaction()
        assert len(listed(client.get(reverse("home")))["ending"]) == total
        ReminderDay(days=150 + total, valid_from=today).save_as(SYSTEM, action="edit_reference")


def test_what_is_empty_for_all_is_asked_once_until_something_arrives_there(department):
    first, second = Client(), Client()
    for client in (first, second):
        client.force_login(person(Role.CLERK, department))
    end_transaction()
    first.get(reverse("home"))
    with CaptureQueriesContext(connection) as statements:
        second.get(reverse("home"))
    read = "".join(one["sql"] for one in statements)
    assert [
        table for table in ("records_inquiry", "disclosures_referral", "audits_auditfinding") if table in read
    ] == []
    ending_on(timezone.localdate() + timedelta(days=9), department)
    end_transaction()
    assert ["ending" in listed(client.get(reverse("home"))) for client in (first, second)] == [True, True]
