"""The only officer acts for every department, and records a 決裁 on paper where a head would approve."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import Mode, approval_mode
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.models import Role, User
from nerima_core.organization.paper_approvals import SKIPPED, PaperApproval, PaperApprovalMissing
from oversight.safeguards.services import self_checks
from registry.activities.services import register_activity
from registry.file_register.services.steps import register_personal_file
from registry.filing.procedure import transitions
from registry.records.proposals.services.conditions import fulfil_conditions
from registry.records.proposals.services.settling import accept_proposal, decide_proposal
from registry.records.proposals.services.steps import request_approval, submit_proposal
from registry.records.states import Route
from tests.dispatches.desk import choose
from tests.file_register.factories import file_draft
from tests.organization.factories import person
from tests.organization.one_officer import assert_approved_on_paper, choose_one_officer
from tests.records.factories import section
from tests.records.test_submit_proposal import written_by
from tests.registry.factories import activity_draft
from tests.safeguards.factories import plan
from tests.seeds import seed_layouts
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
SUBMIT = {"activity": transitions.submit, "personal_file": transitions.submit}


@pytest.fixture
def officer(client):
    choose_one_officer()
    client.force_login(user := person(Role.OFFICE, section("総務課")))
    return user


def on_paper(approver="総務課長", days=0):
    return {"paper_approved_on": timezone.localdate() + timedelta(days=days), "paper_approver": approver}


def test_only_the_office_acts_for_departments_and_only_while_the_setting_holds(officer):
    choose()
    assert (rules.may(officer, "approve_proposal"), approval_mode()) == (True, Mode.RECORDED)
    assert not rules.may(person(Role.ADMIN), "answer_referral")
    choose_one_officer(has_one_officer=False)
    officer = User.objects.get(pk=officer.pk)
    assert (rules.may(officer, "approve_proposal"), approval_mode()) == (False, Mode.IN_APPLICATION)


def test_a_proposal_is_submitted_with_a_decision_on_paper_and_what_was_typed(client, officer):
    seed_layouts(SYSTEM)
    proposal = written_by(officer, section("住民課"))
    url, typed = reverse("submit_proposal", args=[proposal.pk]), {"late_reason": "見本の理由"}
    with refused(PaperApprovalMissing):
        submit_proposal(proposal, actor=officer, on=timezone.localdate())
    assert client.post(url, typed).context["fields"] == list(typed.items())
    assert "本日までの日" in client.post(url, typed | on_paper(days=1)).text
    early = client.post(url, typed | on_paper(days=-31))
    assert ("31日前です" in early.text, early.context["fields"]) == (True, list(typed.items()))
    assert "自分以外" in client.post(url, typed | on_paper(officer.name)).text
    assert client.post(url, typed | on_paper()).headers["Location"] == reverse("accept_proposal", args=[proposal.pk])
    entry = proposal.history.latest()
    assert (entry.status, entry.actor_role) == ("submitted", "所管課の代行")
    assert entry.history_change_reason.endswith(f"総務課長決裁（{SKIPPED}）")


def test_a_proposal_that_waits_for_a_head_is_approved_with_a_decision_on_paper(client, officer):
    seed_layouts(SYSTEM)
    clerk = person(Role.CLERK, department := section("住民課"))
    proposal = request_approval(written_by(clerk, department), actor=clerk)
    url = reverse("approve_proposal", args=[proposal.pk])
    assert_approved_on_paper(client, url, {"late_reason": "見本の理由"}, proposal)


def test_a_real_head_is_not_asked(officer):
    head = person(Role.HEAD, department := section("住民課"))
    assert (
        SKIPPED
        not in submit_proposal(written_by(head, department), actor=head, on=timezone.localdate())
        .history.latest()
        .history_change_reason
    )


def test_a_self_check_names_the_approver_on_paper(client, officer):
    today, department = timezone.localdate(), section("住民課")
    sheet = plan(today).sheets.get(department=department)
    said = {row.item_id: self_checks.ItemAnswer("met") for row in self_checks.answers_of(sheet, today)}
    self_checks.answer_self_check(sheet, answers=said, lock=sheet.lock, on=today, actor=officer)
    self_checks.submit_self_check(sheet, on=today, actor=officer)
    url = reverse("approve_self_check", args=[sheet.pk])
    assert [client.post(url, sent).status_code for sent in ({}, on_paper("住民課長"))] == [422, 303]
    sheet.refresh_from_db()
    assert (sheet.status, sheet.approver) == ("submitted", "住民課長")


@pytest.mark.parametrize(("draft", "name"), [(activity_draft, "activity"), (file_draft, "personal_file")])
def test_their_own_filing_is_registered_only_with_a_decision_on_paper(client, officer, draft, name):
    seed_layouts(SYSTEM)
    version = draft(section("住民課"))
    submit, register = (reverse(f"{step}_{name}", args=[version.pk]) for step in ("submit", "register"))
    page = client.get(reverse(f"create_{name}"))
    assert page.context["form"].fields["department"].empty_label == "選択してください"
    assert "へ提出" not in client.get(submit).text
    version = SUBMIT[name](version, actor=officer)
    typed = typed_into(client, register) | {"on": timezone.localdate()}
    assert "決裁の記録" in client.post(register, typed).text
    service = {"activity": register_activity, "personal_file": register_personal_file}[name]
    for given in (None, PaperApproval(date(1990, 4, 1), "総務課長")):
        with refused(PaperApprovalMissing):
            service(version, on=timezone.localdate(), actor=officer, on_paper=given)
    assert client.post(register, typed | on_paper()).status_code == 303
    entry = version.history.latest()
    assert (entry.status, entry.history_change_reason.endswith(f"総務課長決裁（{SKIPPED}）")) == ("registered", True)


@pytest.mark.parametrize(("draft", "name"), [(activity_draft, "activity"), (file_draft, "personal_file")])
def test_a_day_before_the_typing_is_taken_and_marked_and_one_long_past_is_asked_about(client, officer, draft, name):
    seed_layouts(SYSTEM)
    version, today = draft(section("住民課")), timezone.localdate()
    SUBMIT[name](version, actor=officer)
    url = reverse(f"register_{name}", args=[version.pk])
    typed = typed_into(client, url) | {"on": today, "paper_approver": "総務課長"}
    box, long_ago = '<input type="checkbox" name="is_day_confirmed"', {"paper_approved_on": "平成2年4月1日"}
    assert [box in client.post(url, typed | day).text for day in (on_paper(days=1), long_ago)] == [False, True]
    for given, day in [
        (on_paper(days=-3), today - timedelta(3)),
        (long_ago | {"is_day_confirmed": "on"}, date(1990, 4, 1)),
    ]:
        with rolled_back():
            assert client.post(url, typed | given).status_code == 303
            note = f"{format_date(day)} 総務課長決裁（{SKIPPED}）。{format_date(today)}に事後入力"
            assert version.history.latest().history_change_reason.endswith(note)


def test_the_council_may_have_met_between_the_approval_on_paper_and_its_typing(officer):
    seed_layouts(SYSTEM)
    day = date(2022, 1, 15)  # under the ordinance, by which the council was consulted
    approval = PaperApproval(day, "総務課長", is_day_confirmed=True)
    proposal = submit_proposal(
        written_by(officer, section("住民課")), actor=officer, on=day + timedelta(9), on_paper=approval
    )
    accept_proposal(proposal, actor=officer, routes=dict.fromkeys(proposal.records(), Route.CONSULTATION))
    given = {"consultation_number": "1", "conditions": "再委託しないこと。", "actor": officer}
    with refused(DomainError, "審議会の日付が、提出日"):
        decide_proposal(proposal, council_date=day - timedelta(1), **given)
    decide_proposal(proposal, council_date=day + timedelta(2), **given)
    assert fulfil_conditions(proposal, met_on=day + timedelta(3), report="対応済み。", actor=officer).conditions_met_on


def typed_into(client, url):
    return dict(html.fromstring(client.get(url).text).xpath("//main//form[@method='post']")[0].form_values())
