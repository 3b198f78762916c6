"""請求の終了: when nothing is left to do, with the years for which the ward keeps it."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from django.core.exceptions import ValidationError
from django.db import transaction

from common.wareki import format_date
from disclosures.appeals.decisions import in_force
from disclosures.cases import related_rows
from disclosures.cases.open_points import refusals
from disclosures.cases.services.rows import locked, settled_status
from disclosures.deadlines.services.deadlines import policy_of
from disclosures.deadlines.terms import application_deadline
from disclosures.decisions.outcomes import SHOWING
from disclosures.models import DisclosureRequest, LetterStatus, Outcome, RequestStatus
from history.errors import DomainError
from history.writing import Actor

MOST_YEARS = 100


class AwaitedExecution(NamedTuple):
    """A disclosure that was notified and not carried out; `apply_by`: the last day of the 申出, if there is one."""

    outcome: Outcome
    apply_by: date | None
    follows_ruling: bool

    def is_due(self, on: date) -> bool:
        """Whether the person may still apply for it, which keeps the request from being closed."""
        return self.apply_by is not None and on <= self.apply_by


class NotFinished(DomainError):
    """残っていることのある請求: neither closed nor erased until it is done, named in words."""

    def __init__(self, points: Sequence[str], refused: str = "終了") -> None:
        super().__init__(f"{refused}できません。{'。'.join(points)}。")


class AlreadyErased(DomainError):
    """消去した請求: its content is gone for good."""

    def __init__(self) -> None:
        super().__init__("この請求の内容は、保存年限の経過により消去済みです。")


@transaction.atomic
def close_request(case: DisclosureRequest, *, retention_years: int, on: date, actor: Actor) -> DisclosureRequest:
    """請求の終了 on the day `on`. Raises NotFinished, ValidationError (no such number of years)."""
    case = locked(case, actor, "close_request")
    if points := [*refusals(case), *unfinished(case, on)]:
        raise NotFinished(points)
    if not 1 <= retention_years <= MOST_YEARS:
        raise ValidationError({"retention_years": f"保存年限は、1年から{MOST_YEARS}年までです。"})
    case.status, case.closed_on, case.retention_years = RequestStatus.CLOSED, on, retention_years
    case.lock += 1
    case.full_clean()
    return case.save_as(actor, action="close_request")


def unfinished(case: DisclosureRequest, on: date) -> list[str]:
    """What only the days tell: a disclosure that the person may still ask for, and letters that never went out."""
    found = [
        f"{'裁決に基づく' if one.follows_ruling else ''}開示を実施していません（申出は{format_date(one.apply_by)}まで）"
        for one in awaited_executions(case)
        if one.apply_by and one.is_due(on)
    ]
    if case.fee_owed:
        found.append("未受領の手数料があります")
    if case.letters.filter(status=LetterStatus.DRAFT).exists():
        found.append("下書きのままの通知書等があります（発出するか、取りやめてください）")
    if case.letters.unsent().exists():
        found.append("送付を登録していない通知書等があります（送付を登録するか、書類を取り消してください）")
    return list(dict.fromkeys(found))


def awaited_executions(case: DisclosureRequest) -> list[AwaitedExecution]:
    """The disclosures that were notified and not carried out, those after a ruling last."""
    if case.lapsed_on is not None:
        return []
    told, executed = [], list(case.executions.standing().values_list("outcome", "executed_on"))
    for outcome in related_rows.standing(case, "outcomes"):
        if (decision := in_force(outcome)).discloses:
            is_anew = decision.appeal is not None and decision.told_on is not None
            day = decision.told_on if is_anew else outcome.notified_on if outcome.kind in SHOWING else None
            if day and not any(pk == outcome.pk and (on >= day or not is_anew) for pk, on in executed):
                told.append((outcome, day, is_anew))
    if not told:
        return []
    told.sort(key=lambda one: one[2])
    policy = policy_of(case)
    return [AwaitedExecution(outcome, application_deadline(policy, day), is_anew) for outcome, day, is_anew in told]


@transaction.atomic
def reopen_request(case: DisclosureRequest, *, reason: str, actor: Actor) -> DisclosureRequest:
    """終了の取消し: back to what it was, 対応中, 決定済 or 取下げ. Raises ReasonRequired, AlreadyErased."""
    case = locked(case, actor, "reopen_request")
    if case.erased_on is not None:
        raise AlreadyErased
    before = case.history.exclude(status=RequestStatus.CLOSED).order_by("history_id").last()
    case.status = RequestStatus.OPEN if before and before.status == RequestStatus.OPEN else settled_status(case)
    case.closed_on = None
    case.lock += 1
    case.full_clean()
    return case.save_as(actor, action="reopen_request", reason=reason)
