"""執行停止: a third party's appeal against a disclosure that has not been carried out."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from disclosures.appeals.services import course, hearing, reversals
from disclosures.appeals.services.parties import Person, notify_party
from disclosures.cases.services.closing import awaited_executions
from disclosures.cases.steps import steps_of
from disclosures.decisions.services.documents import Found
from disclosures.decisions.services.revisions import revise_outcome
from disclosures.execution.services.executing import earliest
from disclosures.execution.services.third_parties import tell_third_party
from disclosures.models import LetterKind, PartyRole, Ruling
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.permissions import RULES
from nerima_core.web.steps import current_step
from tests.disclosures.factories import received
from tests.disclosures.letters import LATER, drafted, issued, text, ward
from tests.disclosures.pages import desk_form
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, documented, executed, heard, notified
from tests.disclosures.test_law_requests import page, ruled
from tests.incidents.pages import signed_in
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db

BY, DAY = {"on": LATER, "actor": SYSTEM}, timedelta(days=1)
STAYED, RULED = date(2024, 6, 20), date(2024, 11, 1)


def _contested():
    ward()
    third = heard(case := received(), name="不服法人")
    outcome = notified(documented(again(case), Found("相談票")))
    tell_third_party(third, told_on=ON, **BY)
    appeal = course.file_appeal(outcome, filed_on=ON, claim="取消しを求める。", appellant=Person(third), **BY)
    return SimpleNamespace(case=case, outcome=outcome, appeal=appeal, office=signed_in(Role.OFFICE))


_rows, w = shared(_contested)


def steps(w, day=LATER):
    return steps_of(again(w.case), set(RULES), day)


def execution_step(w):
    return next(one for one in steps(w) if one.title == "開示の実施")


def test_while_a_third_partys_appeal_is_pending_the_execution_says_so_and_asks(w):
    step, url = execution_step(w), reverse("execute_disclosure", args=[w.case.pk, w.outcome.pk])
    assert (step.optional, "審理中" in step.note, list(step.links)) == (True, True, [])
    typed = desk_form(w.office.get(url))[1] | {"method": "reading", "identity_proof": "licence"}
    assert "実施するときは、チェック" in w.office.post(url, typed).text
    assert not w.case.executions.exists()
    assert w.office.post(url, typed | {"despite_appeal": "on"}).status_code == 303


def test_a_stay_forbids_the_disclosure_is_told_and_keeps_the_right_to_the_copies(w):
    url = reverse("stay_disclosure", args=[w.case.pk, w.appeal.pk])
    assert w.office.post(url, {"happened_on": STAYED, "note": "回復できない損害のおそれ"}).status_code == 303
    with refused(DomainError, match="執行停止中"):
        executed(w.outcome, on=STAYED + 60 * DAY)
    step = execution_step(w)
    assert (step.button, "執行停止中" in step.note, current_step(steps(w)).title) == (
        None,
        True,
        "執行停止の通知（請求者）",
    )
    notice = page(issued(drafted(again(w.case), LetterKind.STAY, STAYED)))
    assert ("回復できない損害" in notice, "不服法人" in notice) == (True, False)
    ruled(w.appeal, Ruling.REJECTED, RULED)
    assert [one.apply_by for one in awaited_executions(again(w.case))] == [date(2024, 12, 2)]
    ended = text(issued(drafted(again(w.case), LetterKind.STAY_ENDED, RULED)), "next")
    assert ("令和6年11月18日以後" in ended, "令和6年12月2日までに" in ended) == (True, True)
    notify_party(w.appeal.parties.get(role=PartyRole.APPELLANT), days={"disclosure_told_on": RULED}, **BY)
    for day, words in ((RULED - DAY, "執行停止中"), (RULED + 14 * DAY, "第三者が反対")):
        with refused(DomainError, match=words):
            executed(w.outcome, on=LATER, executed_on=day)
    assert executed(w.outcome, on=RULED + 20 * DAY, applied_on=RULED + 19 * DAY).pk


def test_a_stay_is_lifted_and_ordered_again_each_time_with_its_notices(w):
    def owed():
        return [one.title for one in steps(w) if one.is_open and "執行停止" in one.title]

    for day in (STAYED, STAYED + 60 * DAY):
        hearing.stay_disclosure(w.appeal, happened_on=day, **BY)
        with refused(DomainError, match="登録済み"):
            hearing.stay_disclosure(w.appeal, happened_on=day, **BY)
        assert owed() == ["執行停止の通知（請求者）"]
        issued(drafted(again(w.case), LetterKind.STAY, day))
        hearing.lift_stay(w.appeal, happened_on=day + 30 * DAY, **BY)
        assert owed() == ["執行停止の終了の通知（審査請求人）", "執行停止の終了の通知（請求者）"]


def test_no_correction_of_the_record_puts_a_disclosure_under_a_stay(w):
    order = hearing.stay_disclosure(w.appeal, happened_on=STAYED, **BY)
    lifting = hearing.lift_stay(w.appeal, happened_on=RULED, **BY)
    executed(w.outcome, on=RULED + 5 * DAY, despite_appeal=True)
    for event, words in ((order, "後の登録から順に"), (lifting, "執行停止の期間中")):
        with pytest.raises(DomainError, match=words):
            hearing.remove_appeal_event(event, reason="誤り", actor=SYSTEM)
    with pytest.raises(DomainError, match="執行停止の期間中"):
        hearing.stay_disclosure(w.appeal, happened_on=RULED + DAY, **BY)
    assert list(w.appeal.events.standing()) == [order, lifting]


def test_a_stay_that_was_lifted_by_mistake_is_ordered_again_on_the_same_day(w):
    for step in (hearing.stay_disclosure, hearing.lift_stay, hearing.stay_disclosure):
        step(w.appeal, happened_on=STAYED, **BY)
    with refused(DomainError, match="執行停止中"):
        executed(w.outcome, on=RULED)


def changed(w):
    revise_outcome(w.outcome, revision="change", revision_reason="理由の誤り", on=ON, actor=SYSTEM)
    return notified(again(w.case))


def test_the_two_weeks_after_a_dismissal_hold_for_a_changed_decision_too(w):
    successor = changed(w)
    ruled(w.appeal, Ruling.REJECTED, RULED)
    assert earliest(again(w.case).outcomes.get(pk=successor.pk)) > RULED + 14 * DAY


def test_a_withdrawal_is_not_undone_once_the_changed_decision_was_carried_out(w):
    hearing.stay_disclosure(w.appeal, happened_on=STAYED, **BY)
    successor = changed(w)
    course.withdraw_appeal(w.appeal, ruled_on=RULED, **BY)
    executed(successor, on=RULED + 5 * DAY)
    with refused(DomainError, match="開示の実施"):
        reversals.undo_appeal_ruling(w.appeal, reason="誤り", actor=SYSTEM)


def test_a_draft_that_upholds_is_not_made_a_ruling_on_a_decision_that_was_changed_since(w):
    ruled(w.appeal, Ruling.UPHELD, None)
    changed(w)
    with refused(ValidationError, match="案を修正"):
        course.make_ruling(again(w.case).appeals.get(), RULED, SYSTEM, follows_approval=True)
