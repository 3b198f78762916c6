"""Enforces the order of a request's transfer (移送, 法第85条第1項, 第96条第1項).

Conferring with the other body (協議) comes first, then the transfer letter (移送書), then the notice to the requester.
"""

from django.core.exceptions import ValidationError
from django.db.models import Q, QuerySet

from disclosures.models import Letter, LetterKind, Outcome, OutcomeKind
from nerima_core.common.wareki import format_date


def require_conferred(outcome: Outcome) -> None:
    """Raise ValidationError for an unnotified transfer (移送) with no record of conferring (協議) with the other body.

    The record is a date on the decision, or a sent transfer letter (移送書).
    """
    if _is_untold_transfer(outcome) and outcome.conferred_on is None and not _sent(outcome).exists():
        raise ValidationError(
            "移送先との協議の記録がないため、移送を通知できません。"
            "協議をした日を記入した移送書を発出するか、決定を取り消して協議をした日を入力してください。"
        )


def require_transferred(notice: Letter) -> None:
    """Raise ValidationError if a transfer notice to the requester would precede its organ's transfer
    letter (移送書).
    """
    outcome = notice.outcome
    if notice.kind != LetterKind.DECISION or outcome is None or not _is_untold_transfer(outcome):
        return
    first = _sent(outcome).filter(Q(organ=notice.organ) | Q(organ=None)).first()
    if first is None:
        raise ValidationError(
            "移送書が未発出または未送付のため、請求者への通知書は、まだ発出できません。"
            "移送先と協議の上、先に移送書を発出して送付してください。"
            "別に作成した移送書で移送したときは、先に「通知日のみ登録」をしてください。"
        )
    if notice.paper_day < first.paper_day:
        raise ValidationError(f"書類の日付が、移送書の日付（{format_date(first.paper_day)}）より前です。")


def _is_untold_transfer(outcome: Outcome) -> bool:
    return outcome.kind == OutcomeKind.TRANSFERRED and outcome.notified_on is None


def _sent(outcome: Outcome) -> QuerySet[Letter]:
    return Letter.objects.sent().filter(outcome=outcome, kind=LetterKind.TRANSFER)
