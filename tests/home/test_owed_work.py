"""What was decided, promised or answered waits for somebody until it is done."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.amendments.services import enact_amendment, file_amendment
from councils.follow_ups.services import answer_followup, create_followup, report_followup
from councils.members.services.members import begin_term
from disclosures.deadlines.services.corrections import ask_request_correction
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities.corrections import correct_activity
from registry.records.planning.services.linking import link_activity
from registry.records.register.services.record_ends import end_record
from registry.records.sheets.kinds import OUT_OF_PURPOSE, PROVISION
from registry.records.states import Status
from registry.records.surveys.services.answering import submit_survey
from tests.councils.factories import TermFactory, an_amendment, meeting_of
from tests.councils.sittings import sitting
from tests.disclosures.factories import RECEIVED_ON, received
from tests.home.dashboards import days_left, tasks
from tests.organization.factories import DepartmentFactory, person
from tests.records import survey_factories as surveys
from tests.records.factories import LINKAGE_VALUES, carry_on, proposal_in, the_record
from tests.registry.factories import registered_activity
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("kind", [OUT_OF_PURPOSE, PROVISION], ids=lambda kind: kind.code)
def test_an_end_answered_in_the_survey_is_the_departments_task_until_the_record_ends(client, kind):
    seed_layouts(SYSTEM)
    record, last = surveys.record_in_force(kind, period_to="令和30年3月31日"), date(2022, 9, 30)
    clerk = person(Role.CLERK, record.owner)
    sheet = surveys.answered(surveys.opened().sheets.get(), ended_on=last)
    assert tasks(clerk, "misfits") == []
    submit_survey(sheet, actor=clerk, on=surveys.DUE_ON)
    record.proposal.refresh_from_db()
    record.proposal.migrated_on = last + timedelta(days=90)  # the answer is no backlog of the former register
    record.proposal.save_as(SYSTEM, action="import_register", reason="移行")
    (task,) = tasks(clerk, "misfits")
    assert "終了日を令和4年9月30日と回答" in task.detail
    client.force_login(clerk)
    form = f"{reverse('end_record', args=[kind, record.pk])}?ends_on={last}"
    assert form in client.get(task.url).text
    assert client.get(form).context["form"].initial["ends_on"] == last
    proposal = end_record(record, title="終了", ends_on=last, reason="事業の終了", actor=clerk)
    assert "手続中" in tasks(clerk, "misfits")[0].detail
    carry_on(proposal, Status.REPORTED)
    assert tasks(clerk, "misfits") == []


def test_a_sheet_in_force_is_the_offices_task_until_it_has_its_number(client):
    seed_layouts(SYSTEM)
    proposal = proposal_in("decided")
    clerk, office = person(Role.CLERK, proposal.department), person(Role.OFFICE)
    registered_activity(name="他の業務", number_as_printed="9003-01")

    def waiting():
        codes = {"unregistered": clerk, "sheets_to_link": office, "activities_to_number": office}
        return [code for code, user in codes.items() if tasks(user, code)]

    def link():
        client.force_login(office)
        steps = client.get(proposal.get_absolute_url()).context["steps"]
        (fields,) = [step.button.fields for step in steps if step.title == "業務登録"]
        link_activity(proposal, sheet=fields["sheet"], activity=str(fields["activity"]), actor=office)

    assert waiting() == ["unregistered"]
    version = registered_activity(proposal.department, name=LINKAGE_VALUES["activity_name"], number_as_printed="")
    assert waiting() == ["sheets_to_link"]
    link()
    assert waiting() == ["activities_to_number"]
    correct_activity(version, values={"number_as_printed": "9003-77"}, lock=version.lock, reason="付番", actor=office)
    assert the_record(proposal).history.latest().action == "number_activity"
    assert (waiting(), the_record(proposal).activity_number) == ([], "9003-77")


def test_a_promise_to_the_council_waits_for_its_department_and_then_for_the_report():
    meeting, department, today = sitting(members=1), DepartmentFactory(), timezone.localdate()
    clerk, secretary, due_on = person(Role.CLERK, department), person(Role.SECRETARIAT), today + timedelta(days=9)
    given = {"kind": "promise", "due_on": due_on, "actor": SYSTEM}
    row = create_followup(meeting, task="課の約束", department=department, **given)
    create_followup(meeting, task="事務局の約束", **given)
    for user, titles in ((clerk, ["課の約束"]), (secretary, ["事務局の約束"]), (person(Role.CLERK), [])):
        assert [(task.title, days_left(task)) for task in tasks(user, "follow_ups")] == [(one, 9) for one in titles]
    watched = [tasks(secretary, "watched_follow_ups", day)[0] for day in (today, due_on + timedelta(days=1))]
    assert [task.is_awaited for task in watched] == [True, False]
    answer_followup(row, answer="対応した。", lock=row.lock, actor=clerk)
    assert tasks(clerk, "follow_ups") == []
    assert [task.is_awaited for task in tasks(secretary, "follow_ups_to_report")] == [True]
    later = meeting_of(meeting.term, today + timedelta(days=30), papers_due_on=today + timedelta(days=16))
    (task,) = tasks(secretary, "follow_ups_to_report")
    assert (task.is_awaited, task.day) == (False, later.papers_due_on)
    assert task.step_url == reverse("view_agenda", args=[later.pk], query={"chosen": f"follow-up-{row.pk}"})
    report_followup(row, meeting=later, actor=secretary)
    assert tasks(secretary, "follow_ups_to_report") == []


def test_a_term_that_ends_is_the_secretariats_task_until_the_next_is_registered():
    secretary, today = person(Role.SECRETARIAT), timezone.localdate()
    term = TermFactory(starts_on=today - timedelta(days=700), ends_on=today + timedelta(days=30))
    assert tasks(secretary, "ending_terms", today - timedelta(days=61)) == []
    assert [days_left(task) for task in tasks(secretary, "ending_terms")] == [30]
    begin_term(term.body, number=term.number + 1, actor=secretary)
    assert tasks(secretary, "ending_terms") == []


def test_an_enacted_ordinance_waits_to_be_filed_with_the_commission_but_a_rule_does_not():
    office, day = person(Role.OFFICE), date(2025, 3, 14)
    rows = [an_amendment(ordinance=name) for name in ("個人情報保護法施行条例", "個人情報保護法施行条例施行規則")]
    assert tasks(office, "amendments_to_file") == []
    for row in rows:
        enact_amendment(row, enacted_on=day, effective_on=day, actor=SYSTEM)
    assert [task.url for task in tasks(office, "amendments_to_file")] == [rows[0].get_absolute_url()]
    file_amendment(rows[0], filed_on=day, filing_note="", actor=office)
    assert tasks(office, "amendments_to_file") == []


def test_a_correction_that_the_requester_lets_pass_is_overdue_for_the_office():
    office, due_on = person(Role.OFFICE), RECEIVED_ON + timedelta(days=14)
    ask_request_correction(
        received(), text="年度", asked_on=RECEIVED_ON, due_on=due_on, sends_later=False, on=RECEIVED_ON, actor=SYSTEM
    )
    assert tasks(office, "lapsed_corrections", due_on) == []
    (task,) = tasks(office, "lapsed_corrections", due_on + timedelta(days=1))
    assert task.countdown.days < 0
