"""One case is one row of the home, and what a row says is so."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from disclosures.demo.demo_samples import write_appeals
from disclosures.models import Appeal, Outcome
from disclosures.upgrading import update_reference_data
from incidents.duties.services.duties import answer_duties
from incidents.models import DutyReply
from nerima_core.common.fields import parse_date_input
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, User
from nerima_privacy.home.inbox import inbox_of
from registry.records.contracts import yearly_contracts
from registry.records.contracts.services import renewals
from registry.records.models import LeadTime
from registry.records.planning.deadlines import Deadlines
from registry.records.proposals.services.steps import request_approval
from registry.records.sheets.kinds import LINKAGE
from tests.audits.factories import eight_items, found, planned
from tests.disclosures import standing
from tests.file_register import factories as files
from tests.home.dashboards import tasks
from tests.incidents import factories as leaks
from tests.organization.factories import person
from tests.records import contracts
from tests.records import factories as proposals
from tests.registry.factories import activity_draft
from tests.visiting import Visitor

pytestmark = pytest.mark.django_db


@pytest.fixture
def department():
    return proposals.section("収納課")


def own_rows(user, later=0):
    return inbox_of(User.objects.get(pk=user.pk), timezone.localdate() + timedelta(days=later)).own.rows


def test_the_row_of_a_leaks_prompt_report_leads_to_the_deeds_that_are_no_pressing_duty(department):
    today = timezone.localdate()
    office = person(Role.OFFICE)
    leak = leaks.reported(department, "200名分", occurred_on=str(today), department_knew_on=str(today))
    (row,) = own_rows(office)
    assert (row.task.verb, row.following) == ("事故の報告を受け付ける", [])
    leak.store_as(SYSTEM, action="accept_incident", status="open", publication="at_once", publication_ground="見本")
    answer_duties(leak, answers={"rule43-4": (DutyReply.YES, "見本")}, lock=leak.lock, on=today, actor=SYSTEM)
    row, notice = own_rows(office, later=1)
    assert (row.task.verb, notice.task.verb) == ("速報を提出する", "本人に通知する")
    assert [deed.source.code for deed in row.following] == ["publications", "incident_clocks", "incidents_to_close"]
    page = Visitor(office).client.get(reverse("home")).text
    assert "ほかに3件の対応" in page
    assert all(f">{deed.task.verb}</a>" in page for deed in row.following)


def test_a_head_has_the_clerks_task_once_it_is_late_or_there_is_no_clerk(department):
    head = person(Role.HEAD, department)
    found(department, due_on=timezone.localdate() + timedelta(days=10))
    request_approval(proposals.draft(department=department), actor=SYSTEM)
    both = {"to_approve", "audit_findings"}
    assert {row.source.code for row in own_rows(head)} == both
    person(Role.CLERK, department)
    assert {row.source.code for row in own_rows(head)} == {"to_approve"}
    assert {row.source.code for row in own_rows(head, later=11)} == both


def test_a_row_of_many_leads_to_just_as_many(department):
    drafts = [activity_draft(department, name=f"業務{number}") for number in range(12)]
    drafts[0].store_as(SYSTEM, action="load_demo", return_reason="見本の理由")
    clerk = person(Role.CLERK, department)
    returned, many = own_rows(clerk)
    assert (returned.size, many.task.button) == (1, "11件を表示")
    assert Visitor(clerk).client.get(many.task.url).context["total"] == 11


def test_a_contract_that_nobody_chose_stays_with_the_clerk(department):
    clerk = person(Role.CLERK, department)
    for name in ("選択した委託", "残した委託"):
        contracts.contract(department, name)
    chosen, left = yearly_contracts.contracts_of(department, contracts.TODAY)
    marks = {
        contract.record.pk: renewals.RenewalInput("renew", "", *contract.next_period) for contract in (chosen, left)
    }
    batch = renewals.renew_contracts(department, marks=marks, lock=0, actor=clerk)
    marks[left.record.pk] = renewals.RenewalInput("", "", *left.next_period)
    batch = renewals.renew_contracts(department, marks=marks, lock=batch.lock, actor=clerk)
    renewals.request_renewal(batch, actor=clerk)
    assert list(yearly_contracts.pending_renewals(contracts.TODAY)) == [chosen.record]
    (task,) = tasks(clerk, "renewals")
    assert (task.is_awaited, "外部委託1件" in task.detail) == (False, True)


def test_a_files_duty_counts_from_the_day_on_which_it_arose(department):
    files.counted(files.registered_file(department, date(2024, 4, 1)), "2,000人", date(2024, 6, 3))
    rows = [deed for row in own_rows(person(Role.OFFICE)) for deed in (row, *row.following)]
    assert [row.target for row in rows if row.source.code == "file_duties"] == [date(2024, 6, 10)]


@pytest.mark.both_engines
def test_neither_a_recount_nor_a_new_counter_puts_a_removal_off(department):
    file = files.counted(files.registered_file(department), "2,000人")
    files.published(file)
    files.counted(file, "900人", date(2024, 6, 3))
    files.counted(file, "800人", date(2025, 6, 3))
    files.policy(publishes_small=False, valid_from=date(2025, 9, 1), request_office="西庁舎")
    rows = [deed for row in own_rows(person(Role.OFFICE)) for deed in (row, *row.following)]
    assert [row.target for row in rows if row.source.code == "file_duties"] == [date(2024, 6, 10)]


def test_an_appeal_that_is_only_counted_is_no_task_even_after_an_upgrade():
    case = standing.closed(years=10, on=date(2024, 6, 28))
    past = date(2021, 9, 30)
    type(case)._base_manager.update(received_on=past, closed_on=past)
    Outcome._base_manager.update(decided_on=past, notified_on=None)
    write_appeals(Outcome.objects.all(), on=date(2022, 3, 31))
    update_reference_data()
    assert Appeal.objects.get().case.closed_on == past
    assert tasks(person(Role.OFFICE), "appeals") == []


def test_a_refused_step_leaves_the_badge(department):
    eight_items()
    audit = planned(department)
    client = Visitor(person(Role.AUDITOR)).client
    client.get(reverse("home"))
    response = client.post(reverse("settle_audit", args=[audit.pk]))
    audit.refresh_from_db()
    assert (response["Location"], audit.status) == (audit.get_absolute_url(), "planned")
    assert "ホーム（要対応 1件）" in client.get(response["Location"]).text


def test_no_step_takes_a_case_of_many_steps_off_the_badge(department):
    leaks.reported(department, "200名分")
    own = inbox_of(person(Role.OFFICE), timezone.localdate()).own
    assert (own.total, own.urls) == (1, [])


def test_a_draft_is_not_late_before_its_deadline(department):
    start = timezone.localdate() + timedelta(days=90)
    clerk = person(Role.CLERK, department)
    proposals.draft(department=department, linked_on=str(start), **proposals.CONFIRMED)

    def draft_row(later):
        return next(row for row in own_rows(clerk, later) if row.source.code == "drafts")

    assert draft_row(20).days < 0  # no 提出期限 is known
    LeadTime(days=30, basis="見本の要綱").save_as(SYSTEM, action="edit_reference")
    deadline = Deadlines(timezone.localdate()).of([LINKAGE], parse_date_input(str(start))).day
    assert (draft_row(20).day, draft_row(20).task.detail[:4]) == (deadline, "提出期限")
    assert draft_row(0).days <= 7  # one that was just broken off stays near
    assert draft_row(70).days < 0
