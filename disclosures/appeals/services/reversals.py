"""Undoing an appeal or a ruling that was registered by mistake."""

from datetime import date

from django.db import transaction

from disclosures.appeals import searches
from disclosures.appeals.notifications import notify_departments
from disclosures.appeals.rules import CHANGE_TOLD, DISCLOSURE_TOLD, RULING_TOLD, STAY_END_TOLD, overturns, parties_of
from disclosures.appeals.stays import is_stayed, third_party_appeals
from disclosures.cases.services.closing import close_as_before, resume_for_appeal
from disclosures.cases.services.entries import take_back
from disclosures.cases.services.rows import locked_row, settled_status
from disclosures.models import Appeal, EventKind, LetterKind, RequestStatus
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor

_ACTION = "undo_appeal_ruling"
FOLLOWING = (
    LetterKind.RULING, LetterKind.RULING_TOLD, LetterKind.CHANGE_TOLD, LetterKind.DECISION,
    LetterKind.CONSULTATION_DROPPED,
)  # fmt: skip


@transaction.atomic
def undo_appeal_ruling(appeal: Appeal, *, reason: str, actor: Actor) -> Appeal:
    """Undo a recorded ruling, draft ruling or withdrawal (取下げ), with the notice dates, decision and drafts after it.

    Raises DomainError or ReasonRequired.
    """
    appeal = locked_row(appeal, actor, _ACTION)
    if not (appeal.ruled_on or appeal.draft_ruling):
        raise DomainError("この審査請求には、登録された裁決がありません。")
    appeal.outcome, appeal.filed_against = _unless_relied_on(appeal).filed_against or appeal.outcome, None
    appeal.inaction_finding = ""
    appeal.seal(ruling_reason="", departure_reason="", ruling_parts="")
    _clear_ruling(appeal, "", actor, reason)
    resume_for_appeal(appeal.case, actor)
    return appeal


def return_ruling_to_draft(appeal: Appeal, actor: Actor) -> None:
    """Turn the ruling back into a draft after its approved letter (裁決書) was returned (差戻し).

    The request must be locked. Raises DomainError if something already relies on the ruling.
    """
    _clear_ruling(_unless_relied_on(appeal), appeal.ruling, actor, "決裁後の差戻し")


def _unless_relied_on(appeal: Appeal) -> Appeal:
    if appeal.ruled_on and (what := _ruling_dependent(appeal, appeal.ruled_on)):
        raise DomainError(
            f"この{'取下げ' if appeal.is_withdrawn else '裁決'}に基づく{what}があるため、取り消せません。"
        )
    return appeal


def _clear_ruling(appeal: Appeal, draft: str, actor: Actor, reason: str) -> None:
    if appeal.ruled_on:
        notify_departments(
            appeal, f"の{'審査請求の取下げ' if appeal.is_withdrawn else '裁決'}の登録は、取り消されました。", actor
        )
    appeal.ruled_on = appeal.new_decided_on = appeal.new_notified_on = appeal.board_told_on = None
    appeal.ruling = ""
    appeal.draft_ruling = draft
    appeal.follows_approval = False
    # A decision whose letter was returned together with the written ruling (裁決書) is kept as a draft.
    if not (draft and appeal.letters.filter(kind=LetterKind.DECISION, status=PaperStatus.DRAFT).exists()):
        appeal.new_kind = ""
        appeal.seal(new_reason="")
        for row in appeal.case.new_withholdings.standing().filter(appeal=appeal):
            take_back(row, actor, _ACTION, reason)
    appeal.store_as(actor, action=_ACTION, reason=reason)
    told = [RULING_TOLD, CHANGE_TOLD, DISCLOSURE_TOLD, *[STAY_END_TOLD] * is_stayed(appeal)]
    for party in parties_of(appeal):
        if any(getattr(party, name) for name in told):
            party.store_as(actor, action=_ACTION, reason=reason, **dict.fromkeys(told))


@transaction.atomic
def remove_appeal(appeal: Appeal, *, reason: str, actor: Actor) -> Appeal:
    """Strike out an appeal that was recorded by mistake. Raises DomainError or ReasonRequired.

    A request that the appeal reopened is closed again if nothing else has happened. Otherwise, one that ended without a
    decision, as by withdrawal, gets that status back unless another appeal remains.
    """
    appeal = locked_row(appeal, actor, "remove_appeal")
    case = appeal.case
    executions = case.executions.standing().filter(outcome=appeal.outcome_id)
    if appeal.ruled_on and overturns(appeal) and executions.filter(executed_on__gte=appeal.ruled_on).exists():
        raise DomainError(
            "この審査請求の裁決に基づく開示の実施があります。それも誤りのときは、先に実施の登録を取り消してください。"
        )
    if what := _search_after(appeal):
        raise DomainError(f"この審査請求の裁決に基づく{what}があります。先に、それを取り消してください。")
    take_back(appeal, actor, "remove_appeal", reason)
    notify_departments(appeal, "の審査請求の登録は、取り消されました。", actor)
    close_as_before(case, actor, "remove_appeal", reason)
    if case.status == RequestStatus.DECIDED and (status := settled_status(case)) != case.status:
        case.store_as(actor, action="remove_appeal", reason=reason, status=status)
    return appeal


def _ruling_dependent(appeal: Appeal, ruled_on: date) -> str:
    """Return a label for something issued or recorded because of the ruling, or "" if there is nothing."""
    case, is_changed = appeal.case, overturns(appeal)
    if case.letters.issued().filter(appeal=appeal, kind__in=FOLLOWING).exists():
        return "発出済みの書類"
    if appeal.events.standing().filter(kind=EventKind.POSTED).exists():
        return "公示送達の登録"
    if is_changed and appeal.outcome is not None and appeal.outcome.is_replaced:
        return "決定の見直し"
    for one in case.executions.standing().filter(executed_on__gte=ruled_on):
        if (is_changed and one.outcome_id == appeal.outcome_id) or appeal in third_party_appeals(one.outcome):
            return "開示の実施の登録"
    if is_changed and case.recipient_notices.standing().filter(notified_on__gte=ruled_on).exists():
        return "提供先への通知の登録"
    later = case.appeals.standing().filter(outcome=appeal.outcome_id, pk__gt=appeal.pk)
    if appeal.new_decided_on and later.filter(filed_on__gte=appeal.new_decided_on).exists():
        return "決定についての審査請求"
    return _search_after(appeal)


def _search_after(appeal: Appeal) -> str:
    if searches.found_documents(appeal).exists():
        return "対象文書の登録"
    is_awaited = searches.appeal_awaiting_redecision(appeal.case) == appeal and searches.awaited_referrals(appeal.case)
    return "回答待ちの照会" if is_awaited else ""
