"""決定のあと: third parties, the execution and its fee, complaints in their order, and who is told of a correction."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError

from disclosures.appeals.services.course import consult_appeal, file_appeal, report_appeal, rule_appeal, withdraw_appeal
from disclosures.cases.services.entries import remove_row
from disclosures.cases.services.rows import RowTakenBack, WrongDay
from disclosures.decisions.services.deciding import withdraw_request
from disclosures.execution.forms.afterwards import ListRecipientsForm
from disclosures.execution.recipients import Recipient, recipients_of
from disclosures.execution.services.executing import LateApplication
from disclosures.execution.services.recipients import NothingCorrected, list_recipients, tell_recipient
from disclosures.execution.services.third_parties import tell_third_party
from disclosures.models import OutcomeKind, Ruling
from disclosures.redaction.copies import FitCopy
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from registry.records.sheets.kinds import PROVISION
from tests.disclosures.factories import received
from tests.disclosures.steps import ON, answered, asked, correction, decided, executed, heard, notified, paid, remedied
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import decided as linkage
from tests.records.factories import proposal_in, the_record
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db

DAY = timedelta(days=1)
COPY = FitCopy("0" * 64)


_case, case = shared(received)
_outcome, outcome = shared(notified)
_correction, to_correct = shared(correction)


def test_who_objects_is_told_and_has_two_weeks(case):
    row = heard(case)
    with pytest.raises(DomainError, match="開示の決定がない"):
        tell_third_party(row, told_on=ON, on=ON, actor=SYSTEM)
    outcome = notified(case)
    with pytest.raises(DomainError, match="通知していません"):
        executed(outcome)
    tell_third_party(row, told_on=ON, on=ON, actor=SYSTEM)
    with pytest.raises(DomainError, match="令和6年6月28日"):
        executed(outcome, on=ON + 14 * DAY)
    assert executed(outcome, on=ON + 15 * DAY)
    tell_third_party(row, told_on=ON + 20 * DAY, on=ON + 20 * DAY, actor=SYSTEM)
    with pytest.raises(ValidationError, match="第三者に通知した日（令和6年7月3日）より前"):
        executed(outcome, on=ON + 20 * DAY, executed_on=ON + 19 * DAY)


def test_who_does_not_object_delays_nothing(case):
    heard(case, opposes=False)
    assert executed(notified(case))


def test_a_copy_is_handed_out_once_and_its_fee_paid_later(outcome):
    first, again = executed(outcome), executed(outcome)
    assert first == again
    with pytest.raises(WrongDay):
        paid(outcome, first.fee, paid_on=ON + 2 * DAY, on=ON + DAY)
    paid(outcome, first.fee, on=ON + DAY)
    first.refresh_from_db()
    assert first.paid_on == ON + DAY


def test_what_leaves_as_a_file_was_examined(outcome):
    with pytest.raises(ValidationError, match="PDFを選択して"):
        executed(outcome, method="online")
    assert executed(outcome, COPY, method="online").copy_digest == COPY.digest


def test_a_copy_on_paper_is_sent_without_a_file(outcome):
    assert executed(outcome, method="sending").copy_digest == ""


def test_a_fee_may_have_come_with_the_request(outcome):
    day = outcome.case.received_on
    assert executed(outcome, paid_on=day).paid_on == day < outcome.decided_on


def test_a_referral_of_a_withdrawn_request_is_no_longer_awaited(case, client):
    (referral,) = asked(case)
    withdraw_request(case, withdrawn_on=ON, on=ON, actor=SYSTEM)
    client.force_login(person(Role.OFFICE))
    for row in (case, referral):
        page = client.get(row.get_absolute_url()).text
        assert ("回答不要" in page, "回答待ち" in page) == (True, False)


@pytest.mark.parametrize(
    ("values", "refusal"),
    [
        ({"executed_on": ON - DAY}, ValidationError),
        ({"executed_on": ON + DAY}, WrongDay),
        ({"applied_on": ON + DAY}, ValidationError),
        ({"paid_on": ON + DAY}, WrongDay),
    ],
)
def test_days_that_cannot_be_are_refused(values, refusal, outcome):
    with pytest.raises(refusal):
        executed(outcome, **values)
    assert not outcome.executions.exists()


def test_nothing_is_shown_before_the_notice_or_of_a_refusal(case):
    with pytest.raises(DomainError, match="通知"):
        executed(decided(case))
    with pytest.raises(DomainError, match="開示しない決定"):
        executed(notified(kind=OutcomeKind.REFUSED, reason="理由"))


def test_an_application_after_thirty_days_needs_a_good_reason(outcome):
    later = ON + 34 * DAY
    assert executed(outcome, on=later, applied_on=ON + 33 * DAY)  # the thirtieth begins a long weekend
    with pytest.raises(LateApplication, match="正当な理由"):
        executed(outcome, on=later, applied_on=later)
    assert executed(outcome, on=later, applied_on=later, is_late_excused=True)


def test_a_complaint_goes_to_the_council_and_is_ruled_upon_in_this_order(case):
    outcome = notified(case, kind=OutcomeKind.REFUSED, reason="理由")
    appeal = file_appeal(outcome, filed_on=ON, claim="開示を求める。", on=ON, actor=SYSTEM)
    given = {"on": ON + 9 * DAY, "actor": SYSTEM}
    with pytest.raises(DomainError, match="先に諮問"):
        report_appeal(appeal, reported_on=ON, **given)
    with pytest.raises(DomainError, match="答申の後"):
        rule_appeal(appeal, ruled_on=ON, ruling=Ruling.REJECTED, **given)
    consult_appeal(appeal, consulted_on=ON + DAY, number="令和6年度第1号", **given)
    report_appeal(appeal, reported_on=ON + 3 * DAY, **given)
    with pytest.raises(DomainError, match="答申の後は"):
        consult_appeal(appeal, consulted_on=ON + DAY, number="2", **given)
    with pytest.raises(ValidationError, match="答申のあった日より前"):
        rule_appeal(appeal, ruled_on=ON + 2 * DAY, ruling=Ruling.REJECTED, **given)
    assert rule_appeal(appeal, ruled_on=ON + 4 * DAY, ruling=Ruling.REJECTED, **given).ruling == Ruling.REJECTED
    with pytest.raises(DomainError, match="裁決済み"):
        report_appeal(appeal, reported_on=ON + 3 * DAY, **given)


def test_what_is_withdrawn_or_inadmissible_needs_no_council(outcome):
    given = {"ruled_on": ON, "on": ON, "actor": SYSTEM}
    appeal = file_appeal(outcome, filed_on=ON, claim="却下", on=ON, actor=SYSTEM)
    assert rule_appeal(appeal, ruling=Ruling.INADMISSIBLE, **given).ruled_on == ON
    appeal = file_appeal(outcome, filed_on=ON, claim="取下げ", on=ON, actor=SYSTEM)
    with pytest.raises(ValidationError, match="裁決ではありません"):
        rule_appeal(appeal, ruling=Ruling.WITHDRAWN, **given)
    assert withdraw_appeal(appeal, **given).ruled_on == ON


def test_a_partial_correction_needs_a_reason_and_has_recipients_too(to_correct):
    case = to_correct
    with pytest.raises(ValidationError, match="「一部訂正」には、理由が必要"):
        decided(case, OutcomeKind.PARTLY_ACCEPTED, reason="")
    decided(case, OutcomeKind.PARTLY_ACCEPTED, reason="住所のみ事実と異なるため")
    list_recipients(case, recipients=[Recipient("東京都")], actor=SYSTEM)
    assert case.recipient_notices.get().name == "東京都"


def test_only_a_correction_has_recipients_and_each_is_told_or_not_with_a_reason(outcome, to_correct):
    with pytest.raises(NothingCorrected):
        list_recipients(outcome.case, recipients=[Recipient("東京都")], actor=SYSTEM)
    case = to_correct
    remedied(notified(case, kind=OutcomeKind.ACCEPTED).case)
    for _click in range(2):
        list_recipients(case, recipients=[Recipient("東京都"), Recipient("年金事務所")], actor=SYSTEM)
    first, second = case.recipient_notices.all()
    given = {"on": ON, "actor": SYSTEM}
    with pytest.raises(ValidationError, match="通知した日か"):
        tell_recipient(first, notified_on=None, needless_reason="", **given)
    with pytest.raises(ValidationError, match="より前"):
        tell_recipient(first, notified_on=ON - DAY, needless_reason="", **given)
    with pytest.raises(ValidationError, match="いずれか一方"):
        tell_recipient(first, notified_on=ON, needless_reason="提供を終えたため", **given)
    assert tell_recipient(first, notified_on=ON, needless_reason="", **given).notified_on == ON
    assert tell_recipient(second, notified_on=None, needless_reason="提供していない項目", **given)


def test_who_is_given_the_data_of_a_department_that_holds_it_is_proposed_once(to_correct):
    linked = the_record(linkage())
    provided = the_record(proposal_in("decided", PROVISION, department=linked.proposal.department))
    the_record(linkage(department=DepartmentFactory(name="別の部の課")))  # concerned by nothing
    case = to_correct
    (referral,) = asked(case, linked.proposal.department)
    assert recipients_of(case, ON) == []
    answered(referral)
    notified(case, kind=OutcomeKind.ACCEPTED)
    found = recipients_of(case, linked.valid_from)
    assert [one.words for one in found] == [
        "見守り協議会（外部提供、見守りに関する業務）", "株式会社NTTデータ（電算結合、特別区民税・都民税に関する業務）"
    ]  # fmt: skip
    the_record(linkage(department=linked.proposal.department, activity_name="収納に関する業務"))  # the same partner
    form = ListRecipientsForm(case=case, day=linked.valid_from)
    assert (len(form.fields["chosen"].choices), form["chosen"].value()) == (2, None)
    assert recipients_of(case, provided.valid_from - DAY) == []
    list_recipients(case, recipients=found[:1], actor=SYSTEM)
    assert [one.linkage for one in recipients_of(case, linked.valid_from)] == [linked.linkage]


def test_without_a_referral_the_recipients_are_those_of_who_disclosed_the_data(case, to_correct):
    linked = the_record(linkage())
    answered(*asked(case, linked.proposal.department))
    executed(notified(case))
    later = received(ON, kind=to_correct.kind, values={"disclosure": case, "disclosed_on": ON})
    assert [one.linkage for one in recipients_of(later, linked.valid_from)] == [linked.linkage]


def test_nobody_is_proposed_while_no_department_holds_the_data(to_correct):
    assert recipients_of(to_correct, ON) == []


@pytest.mark.parametrize(
    ("action", "rows"),
    [
        ("remove_third_party", "third_parties"), ("remove_execution", "executions"), ("remove_appeal", "appeals"),
        ("remove_recipient", "recipient_notices"),
    ],
)  # fmt: skip
def test_each_row_is_taken_back_once_by_the_office_with_a_reason(action, rows, case, to_correct):
    case = to_correct if rows == "recipient_notices" else case
    if rows == "third_parties":
        heard(case)
    elif rows == "recipient_notices":
        notified(case, kind=OutcomeKind.ACCEPTED)
        list_recipients(case, recipients=[Recipient("東京都")], actor=SYSTEM)
    elif rows == "executions":
        executed(notified(case))
    else:
        file_appeal(notified(case), filed_on=ON, claim="", on=ON, actor=SYSTEM)
    row = getattr(case, rows).get()
    with pytest.raises(NotPermitted):
        remove_row(row, action=action, reason="誤り", actor=person(Role.AUDITOR))
    with pytest.raises(ReasonRequired):
        remove_row(row, action=action, reason="", actor=SYSTEM)
    remove_row(row, action=action, reason="誤り", actor=SYSTEM)
    with pytest.raises(RowTakenBack):
        remove_row(row, action=action, reason="誤り", actor=SYSTEM)


def test_only_the_office_carries_a_decision_out(case):
    (referral,) = asked(case)
    answered(referral)
    outcome = notified(case)
    for role in (Role.CLERK, Role.HEAD, Role.AUDITOR):
        with rolled_back(role):
            actor = person(role, referral.department)
            steps = [
                lambda: executed(outcome, actor=actor),
                lambda: file_appeal(outcome, filed_on=ON, claim="", on=ON, actor=actor),
                lambda: list_recipients(case, recipients=[], actor=actor),
            ]
            for step in steps:
                with pytest.raises(NotPermitted):
                    step()
