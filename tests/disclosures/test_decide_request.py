"""開示等請求の決定: what may be decided when, in which words, and what follows for the request."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError

from disclosures.appeals.services.course import file_appeal
from disclosures.cases.services.receiving import receive_request
from disclosures.cases.services.rows import WrongDay
from disclosures.decisions.outcomes import OUTCOMES, outcomes_of, words_of
from disclosures.decisions.services.deciding import OutcomeInUse, notify_outcome, remove_outcome, withdraw_request
from disclosures.decisions.services.documents import Found, Held
from disclosures.execution.services.third_parties import ask_third_party
from disclosures.kinds import RequestKind
from disclosures.models import Intake, Outcome, OutcomeKind, RequestCorrection, RequestStatus, TermPolicy
from nerima_core.common.regime import Regime
from nerima_core.history.errors import DomainError, ReasonRequired, StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from tests.disclosures.factories import RECEIVED_ON, received, reference, ticket
from tests.disclosures.steps import ON, TITLE, answered, asked, correction, decided, documented, name_withheld, notified
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.quick]

REASON = "対象となる文書を作成していないため。"
BEFORE_THE_ACT = date(2022, 6, 1)


_case, case = shared(received)


def state(case):
    case.refresh_from_db()
    return RequestStatus(case.status)


def old_request(kind=RequestKind.DISCLOSURE):
    """A request under the ordinance."""
    reference(
        TermPolicy, kind=kind, regime=Regime.ORDINANCE, days=15, article="条例", basis="条例", valid_to=date(2023, 4, 1)
    )
    asked_for = ticket(BEFORE_THE_ACT, kind=kind)
    return receive_request(asked_for, on=BEFORE_THE_ACT, actor=SYSTEM)


def test_a_request_is_decided_once_everything_has_its_result(case):
    case = documented(case, Found(TITLE), Found("もう一つの票", 2, [name_withheld()]))
    first, second = case.documents.all()
    decided(case, documents=[first])
    assert state(case) == RequestStatus.OPEN
    outcome = decided(case, OutcomeKind.PARTIAL)  # what is left
    second.refresh_from_db()
    assert (state(case), second.outcome) == (RequestStatus.DECIDED, outcome)


def test_a_part_in_words_leaves_the_rest_for_later(case):
    decided(case, part="令和5年度の分", leaves_rest=True)
    assert state(case) == RequestStatus.OPEN
    decided(case, OutcomeKind.ABSENT, part="令和4年度の分", reason=REASON)
    assert (state(case), case.outcomes.count()) == (RequestStatus.DECIDED, 2)


def test_one_request_may_have_more_results_than_documents_and_two_clicks_make_one(case):
    case = documented(case, Found(TITLE))
    for _click in range(2):
        decided(case, OutcomeKind.ABSENT, part="録音", reason=REASON, leaves_rest=True)
    decided(case)
    assert [row.kind for row in case.outcomes.all()] == ["absent", "full"]


@pytest.mark.parametrize("kind", ["refused", "absent", "existence_refused", "dismissed", "transferred"])
def test_who_does_not_get_what_was_asked_for_is_told_why(kind, case):
    with pytest.raises(ValidationError, match="理由が必要"):
        decided(case, OutcomeKind(kind))
    assert (state(case), case.outcomes.count()) == (RequestStatus.OPEN, 0)
    assert decided(case, OutcomeKind(kind), reason=REASON).opened("reason") == REASON


def test_each_regime_has_its_results_and_its_words(case):
    old, new = old_request(), case
    assert (outcomes_of(old)["refused"], outcomes_of(new)["refused"]) == ("非開示", "不開示")
    assert words_of(decided(old, OutcomeKind.REFUSED, reason=REASON)) == "非開示"
    assert words_of(decided(correction(), OutcomeKind.ACCEPTED)) == "訂正する"
    assert words_of(decided(old_request(RequestKind.STOP_USE), OutcomeKind.DECLINED, reason=REASON)) == "応じられない"
    assert all("withdrawn" in kinds for regime in OUTCOMES.values() for kinds in regime.values())


@pytest.mark.parametrize("kind", [OutcomeKind.ACCEPTED, OutcomeKind.WITHDRAWN])
def test_a_result_that_the_request_cannot_have_is_refused(kind, case):
    with pytest.raises(ValidationError, match="この決定を選択できません"):
        decided(case, kind)


@pytest.mark.parametrize("day", [RECEIVED_ON - timedelta(days=1), ON + timedelta(days=1)])
def test_nothing_is_decided_before_it_was_asked_or_on_a_day_to_come(day, case):
    with pytest.raises(WrongDay):
        decided(case, decided_on=day)
    assert not case.outcomes.exists()


def test_a_late_decision_is_taken(case):
    late = RECEIVED_ON + timedelta(days=45)
    assert decided(case, decided_on=late, on=late).decided_on > case.due_on


@pytest.mark.parametrize(
    ("kind", "withheld", "words"),
    [
        (OutcomeKind.FULL, [True], "全部開示にできません"),
        (OutcomeKind.PARTIAL, [False], "開示しない部分および理由"),
        (OutcomeKind.ABSENT, [False], "対象の文書があります"),
    ],
)
def test_what_is_withheld_has_to_fit_the_result(kind, withheld, words, case):
    case = documented(case, *(Found(TITLE, 1, [name_withheld()] if one else []) for one in withheld))
    with pytest.raises(ValidationError, match=words):
        decided(case, kind, reason=REASON)
    assert state(case) == RequestStatus.OPEN


def test_what_is_still_waited_for_is_named_and_only_a_dismissal_does_not_wait():
    case = received(values={"intake": Intake.POST}, proofs=[])
    RequestCorrection(case=case, text="x", asked_on=ON).save_as(SYSTEM, action="edit_request")
    asked(case, DepartmentFactory(name="収納課"))
    ask_third_party(
        case, document=None, name="第三者", address="", asked_on=ON, due_on=ON, sends_later=False, on=ON, actor=SYSTEM
    )
    with pytest.raises(DomainError, match="決定できません") as refusal:
        decided(case)
    for words in ("補正が完了していません", "本人であること", "収納課の回答", "第三者の意見書"):
        assert words in str(refusal.value)
    assert decided(case, OutcomeKind.DISMISSED, reason="補正に応じなかったため。")


def test_the_ordinance_withholds_for_a_reason_without_a_head():
    case = documented(old_request(), Found(TITLE, 1, [Held("氏名", "条例の理由")]))
    assert decided(case, OutcomeKind.PARTIAL).documents.get().withholdings.get().ground is None


def test_a_withdrawn_request_is_not_decided_and_nobody_has_to_answer_for_it(case):
    case = documented(case, Found(TITLE))
    (referral,) = asked(case)
    clerk = person(Role.CLERK, referral.department)
    withdraw_request(case, withdrawn_on=ON, on=ON, actor=SYSTEM)
    assert state(case) == RequestStatus.WITHDRAWN
    assert "回答は不要です" in Notice.objects.get(user=clerk).text
    with pytest.raises(NotPermitted):
        decided(case)
    with pytest.raises(NotPermitted):
        answered(referral)


def test_what_turns_out_not_to_be_asked_for_leaves_a_decided_request(case):
    case = documented(case, Found(TITLE), Found("別の人の票"))
    decided(case, documents=[case.documents.first()])
    documented(case)
    assert state(case) == RequestStatus.DECIDED
    other = received()
    decided(other, part="令和5年度の分", leaves_rest=True)
    documented(documented(other, Found(TITLE)))
    assert state(other) == RequestStatus.OPEN


def test_a_part_is_withdrawn_and_the_rest_decided(case):
    case = documented(case, Found(TITLE), Found("もう一つの票"))
    outcome = withdraw_request(case, withdrawn_on=ON, documents=[case.documents.first()], on=ON, actor=SYSTEM)
    withdraw_request(case, withdrawn_on=ON, part="録音", on=ON, actor=SYSTEM)
    assert state(case) == RequestStatus.OPEN
    decided(case)
    assert (state(case), case.outcomes.count()) == (RequestStatus.DECIDED, 3)
    with pytest.raises(DomainError, match="取下げには"):
        notify_outcome(outcome, notified_on=ON, on=ON, actor=SYSTEM)


def test_a_decision_is_taken_back_with_a_reason_and_its_documents_wait_again(case):
    case = documented(case, Found(TITLE))
    outcome = notified(case)
    with pytest.raises(ReasonRequired):
        remove_outcome(outcome, reason="", actor=SYSTEM)
    assert state(case) == RequestStatus.DECIDED
    remove_outcome(outcome, reason="決定の誤り", actor=SYSTEM)
    assert (state(case), case.documents.get().outcome) == (RequestStatus.OPEN, None)
    assert not case.outcomes.standing().exists()


def test_nothing_is_told_before_it_is_decided(case):
    outcome = decided(case)
    with pytest.raises(ValidationError, match="決定した日より前"):
        notify_outcome(outcome, notified_on=ON - timedelta(days=1), on=ON, actor=SYSTEM)


def test_documents_are_the_offices_until_they_are_decided(case):
    case = documented(case, Found(TITLE), Found("もう一つの票", 1, [name_withheld()]))
    first = case.documents.first()
    decided(case, documents=[first])
    documented(case, Found("もう一つの票", 2))
    assert [(row.opened("title"), row.pages) for row in case.documents.standing()] == [
        (TITLE, None),
        ("もう一つの票", 2),
    ]
    assert not case.withholdings.standing().exists()
    stale = type(case)(pk=case.pk, lock=0)
    with pytest.raises(StaleEdit):
        documented(stale)


def test_only_the_office_decides(case):
    (referral,) = asked(case)
    answered(referral)
    for role in (Role.CLERK, Role.HEAD, Role.AUDITOR, Role.IT, Role.ADMIN):
        with rolled_back(role):
            actor = person(role, referral.department)
            steps = [
                lambda: decided(case, actor=actor),
                lambda: documented(case, actor=actor),
                lambda: withdraw_request(case, withdrawn_on=ON, on=ON, actor=actor),
            ]
            for step in steps:
                with pytest.raises(NotPermitted):
                    step()


@pytest.mark.parametrize("status", ["decided", "closed", "withdrawn"])
def test_only_an_open_request_is_decided(status, case):
    case.status, case.closed_on = status, ON if status == "closed" else None
    case.save_as(SYSTEM, action="edit_request")
    with pytest.raises(NotPermitted):
        decided(case)


def test_nothing_of_a_decision_is_kept_when_its_last_row_cannot_be_written(monkeypatch, case):
    case = documented(case, Found(TITLE))

    def broken(*_args):
        raise OSError

    monkeypatch.setattr("disclosures.decisions.services.deciding.settled_status", broken)
    with pytest.raises(OSError):
        decided(case)
    assert (Outcome.objects.count(), case.documents.get().outcome) == (0, None)


def test_a_decision_on_which_something_rests_is_not_taken_back(case):
    outcome = notified(case)
    file_appeal(outcome, filed_on=ON, claim="", on=ON, actor=SYSTEM)
    with pytest.raises(OutcomeInUse, match="審査請求"):
        remove_outcome(outcome, reason="誤り", actor=SYSTEM)
