"""請求の終了: when nothing is left to do, with the years for which the ward keeps it."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.appeals.current_decision import decision_in_force
from disclosures.appeals.stays import last_day_to_apply
from disclosures.cases import prefetches
from disclosures.cases.open_points import refusals
from disclosures.cases.services.entries import take_back, write
from disclosures.cases.services.rows import locked, settled_status
from disclosures.decisions.outcomes import SHOWING
from disclosures.execution.handovers import (
    current_application,
    disclosed_by,
    documents_left,
    notified_disclosures,
    parts_key,
)
from disclosures.models import DisclosureRequest, Handover, Outcome, RequestStatus
from nerima_core.common.request_cache import request_cache_scope
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import UNDELIVERED, Status
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor

MOST_YEARS = 100
_RESUMING = "file_appeal"


class AwaitedExecution(NamedTuple):
    """A disclosure that was notified and not carried out; `apply_by`: the last day of the 申出, if there is one."""

    outcome: Outcome
    apply_by: date | None
    follows_ruling: bool

    @property
    def needs_no_application(self) -> bool:
        """Whether its notice granted the request's own wish (令第26条第2項); then it never lapses."""
        case = self.outcome.case
        return bool(self.outcome.is_as_wished and (case.wished_method or case.wished_on)) and not self.follows_ruling

    @property
    def is_asked_for(self) -> bool:
        """Return whether the requester has asked for it, so that it cannot lapse."""
        if self.needs_no_application or current_application(self.outcome):
            return True
        return not self.follows_ruling and any(row.returned_on for row in prefetches.of(self.outcome, "executions"))

    def is_due(self, on: date) -> bool:
        """Whether the person may still come for it, which keeps the request from being closed."""
        return self.apply_by is not None and (on <= self.apply_by or self.is_asked_for)


class NotFinished(DomainError):
    """残っていることのある請求: neither closed nor erased until it is done, named in words."""

    def __init__(self, points: Sequence[str], refused: str = "終了") -> None:
        super().__init__(f"{refused}できません。{'。'.join(points)}。")


class AlreadyErased(DomainError):
    """消去した請求: its content is gone for good."""

    default_message = "この請求の内容は、保存年限の経過により消去済みです。"


@transaction.atomic
def close_request(
    case: DisclosureRequest, *, retention_years: int, on: date, actor: Actor, undelivered_reason: str = ""
) -> DisclosureRequest:
    """請求の終了 on the day `on`. The disclosed documents that are left are given up for `undelivered_reason`.

    Without one, that holds only for a decision of which nothing was handed out and whose 申出 cannot come any more.
    Raises NotFinished, ValidationError (no such number of years).
    """
    case = locked(case, actor, "close_request")
    if undelivered_reason.strip():
        _give_up(case, undelivered_reason, actor)
    if points := [*refusals(case), *unfinished(case, on)]:
        raise NotFinished(points)
    if not 1 <= retention_years <= MOST_YEARS:
        raise ValidationError({"retention_years": f"保存年限は、1年から{MOST_YEARS}年までです。"})
    _give_up(case, "実施の登録がないまま終了", actor)
    case.status, case.closed_on, case.retention_years = RequestStatus.CLOSED, on, retention_years
    case.lock += 1
    return case.store_as(actor, action="close_request")


def _give_up(case: DisclosureRequest, reason: str, actor: Actor) -> None:
    for one in documents_left(case):
        values = {"document": one.document, "parts_key": parts_key(one.document)}
        write(Handover(case=case), actor, "close_request", values, {"reason": reason})


@request_cache_scope()
def unfinished(case: DisclosureRequest, on: date) -> list[str]:
    """What only the days tell: a disclosure that the person may still ask for, and letters that never went out."""
    begun = (some for some in notified_disclosures(case) if not all(one.is_left for one in some))
    rest = [one for some in begun for one in some if one.is_left]
    found = [
        f"{'裁決に基づく' if one.follows_ruling else ''}開示を実施していません"
        + ("" if one.is_asked_for else f"（申出は{format_date(one.apply_by)}まで）")
        for one in awaited_executions(case)
        if one.apply_by and one.is_due(on) and all(other.document.outcome_id != one.outcome.pk for other in rest)
    ]
    if left := "、".join(one.name for one in rest):
        found.append(f"{left}を交付していません（実施を登録するか、交付しない理由を入力して終了してください）")
    if case.fee_owed:
        found.append("未受領の手数料があります")
    letters = prefetches.all_rows(case, "letters")
    if any(one.status == PaperStatus.DRAFT for one in letters):
        found.append("下書きのままの通知書等があります（発出するか、取りやめてください）")
    if any(one.stage in (Status.ISSUED, UNDELIVERED) for one in letters):
        found.append("未送付または返戻の通知書等があります（送付するか、送付が不要なときは書類を取り消してください）")
    return list(dict.fromkeys(found))


def awaited_executions(case: DisclosureRequest) -> list[AwaitedExecution]:
    """The disclosures that were notified and not carried out for all their documents, those after a ruling last."""
    if case.lapsed_on is not None:
        return []
    told, executed = [], prefetches.active_rows(case, "executions")
    for outcome in prefetches.active_rows(case, "outcomes"):
        if (decision := decision_in_force(outcome)).discloses:
            is_anew = decision.appeal is not None and decision.told_on is not None
            day = decision.told_on if is_anew else outcome.notified_on if outcome.kind in SHOWING else None
            if not day:
                continue
            # Between a ruling and the notice after it, the appeal's own steps lead.
            documents = disclosed_by(outcome) if is_anew or not decision.appeal else []
            days = [row.executed_on for row in executed if row.outcome_id == outcome.pk and not row.returned_on]
            is_begun = any(on >= day or not is_anew for on in days)
            if any(one.is_left for one in documents) if documents else not is_begun:
                told.append((outcome, day, is_anew))
    told.sort(key=lambda one: one[2])
    return [AwaitedExecution(outcome, last_day_to_apply(outcome, day), is_anew) for outcome, day, is_anew in told]


def owed_after_ruling(case: DisclosureRequest) -> list[AwaitedExecution]:
    """Those of them that follow a ruling, also of a request that was closed before it."""
    return [
        one
        for one in awaited_executions(case)
        if one.follows_ruling and (appeal := decision_in_force(one.outcome).appeal) and appeal.ruled_on
        if (case.closed_on or date.min) <= appeal.ruled_on
    ]


@transaction.atomic
def reopen_request(case: DisclosureRequest, *, reason: str, actor: Actor) -> DisclosureRequest:
    """終了の取消し: back to what it was, and what was given up is owed again. Raises ReasonRequired, AlreadyErased."""
    case = locked(case, actor, "reopen_request")
    _reopen(case, actor, "reopen_request", reason)
    for row in case.handovers.standing().filter(execution=None):
        take_back(row, actor, "reopen_request", reason)
    return case


def resume_for_appeal(case: DisclosureRequest, actor: Actor) -> None:
    """A locked request is not closed while its appeal runs. What was given up stays so. Raises AlreadyErased."""
    if case.status == RequestStatus.CLOSED:
        _reopen(case, actor, _RESUMING, "審査請求の手続のため")


def resume_for_return(case: DisclosureRequest, actor: Actor, action: str) -> None:
    """Reopen a locked request whose copies have come back. What was given up stays so. Raises AlreadyErased."""
    if case.status == RequestStatus.CLOSED:
        _reopen(case, actor, action, "写しが返戻されたため")


def close_as_before(
    case: DisclosureRequest, actor: Actor, action: str, reason: str, resumed_by: str = _RESUMING
) -> None:
    """Close a request again that a false entry has reopened, if nothing else has happened since."""
    if (day := _closed_before(case, resumed_by)) and not (
        case.appeals.standing().filter(ruled_on__gt=day).exists() or refusals(case) or unfinished(case, day)
    ):
        case.store_as(actor, action=action, reason=reason, status=RequestStatus.CLOSED, closed_on=day)


def _closed_before(case: DisclosureRequest, resumed_by: str) -> date | None:
    """Return the day of its closing, where that action has reopened it and nothing has changed it since."""
    versions = case.history.order_by("history_id")
    closed = versions.filter(status=RequestStatus.CLOSED).last()
    since = list(versions.filter(history_id__gt=closed.history_id).values_list("action", flat=True)) if closed else []
    return closed.closed_on if since and set(since) == {resumed_by} else None


def _reopen(case: DisclosureRequest, actor: Actor, action: str, reason: str) -> None:
    if case.erased_on is not None:
        raise AlreadyErased
    before = case.history.exclude(status=RequestStatus.CLOSED).order_by("history_id").last()
    case.status = RequestStatus.OPEN if before and before.status == RequestStatus.OPEN else settled_status(case)
    case.closed_on = None
    case.lock += 1
    case.store_as(actor, action=action, reason=reason)
