"""請求の終了: when nothing is left to do, with the years for which the ward keeps it."""

from collections.abc import Iterator, Sequence
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from common.wareki import format_date
from disclosures.letters.drafting import tells_disclosure
from disclosures.models import DisclosureRequest, LetterKind, LetterStatus, OutcomeKind, RequestStatus
from disclosures.open_points import refusals
from disclosures.outcomes import SHOWING
from disclosures.services.deadlines import policy_of
from disclosures.services.names import refuse_names
from disclosures.services.rows import locked
from disclosures.terms import application_deadline
from history.errors import DomainError
from history.writing import Actor

MOST_YEARS = 100


class NotFinished(DomainError):
    """残っていることのある請求: neither closed nor erased until it is done, named in words."""

    def __init__(self, points: Sequence[str], refused: str = "終了に") -> None:
        super().__init__(f"まだ{refused}できません。{'。'.join(points)}。")


class AlreadyErased(DomainError):
    """消去した請求: its content is gone for good."""

    def __init__(self) -> None:
        super().__init__("この請求の内容は、保存年限がすぎて消去しました。")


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
    found = []
    shown = case.outcomes.standing().filter(kind__in=SHOWING, notified_on__isnull=False, case__authority_lost_on=None)
    for outcome in shown.exclude(executions__in=case.executions.standing()):
        last = application_deadline(policy_of(case), outcome.notified_on)
        if last is not None and on <= last:
            found.append(f"開示の実施がまだです（申出は{format_date(last)}まで）")
    found += _awaited_after_rulings(case, on)
    if case.letters.filter(status=LetterStatus.DRAFT).exists():
        found.append("下書きのままの通知書等があります（発出するか、取りやめてください）")
    return found


def _awaited_after_rulings(case: DisclosureRequest, on: date) -> Iterator[str]:
    told = case.letters.filter(kind=LetterKind.DECISION, status=LetterStatus.ISSUED, appeal__is_removed=False)
    for letter in filter(tells_disclosure, told.filter(case__authority_lost_on=None)):
        last = application_deadline(policy_of(case), letter.paper_day)
        shown = case.executions.standing().filter(outcome=letter.outcome_id, executed_on__gte=letter.paper_day)
        if last is not None and on <= last and not shown.exists():
            yield f"裁決に基づく開示の実施がまだです（申出は{format_date(last)}まで）"


@transaction.atomic
def reopen_request(case: DisclosureRequest, *, reason: str, actor: Actor) -> DisclosureRequest:
    """終了の取消し: back to what it was, 決定ずみ or 取下げ. Raises ReasonRequired, AlreadyErased."""
    case = locked(case, actor, "reopen_request")
    if case.erased_on is not None:
        raise AlreadyErased
    refuse_names(case, reason=reason)
    kinds = set(case.outcomes.standing().values_list("kind", flat=True))
    case.status = RequestStatus.WITHDRAWN if kinds <= {OutcomeKind.WITHDRAWN} else RequestStatus.DECIDED
    case.closed_on = None
    case.lock += 1
    case.full_clean()
    return case.save_as(actor, action="reopen_request", reason=reason)
