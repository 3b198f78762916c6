"""Renewals of an unanswered request for correction (補正) with a new period.

The correction stays one row, and the decision deadline stays suspended. Renewals are counted from the audit trail, and
a letter's `extension_round` says which one it announces.
"""

from django.db.models import Count, OuterRef, Subquery

from disclosures.models import Letter, LetterKind, RequestCorrection
from nerima_core.common.wareki import format_date

RENEWAL = "ask_request_correction"  # this action on an existing row marks a renewal


def renewal_count() -> Subquery:
    entries = RequestCorrection.history.filter(id=OuterRef("pk"), action=RENEWAL, history_type="~")
    return Subquery(entries.order_by().values("id").annotate(count=Count("history_id")).values("count"))


def renewals_of(row: RequestCorrection) -> int:
    """Return how often the correction request was renewed, from the annotation that `prefetches` adds; 0 without it."""
    return getattr(row, "renewals", None) or 0


def is_renewable(row: object) -> bool:
    return isinstance(row, RequestCorrection) and not (row.is_notice_unsent or row.corrected_on)


def announces_renewal(letter: Letter) -> bool:
    return bool(letter.kind == LetterKind.CORRECTION and letter.extension_round)


def renewal_line(letter: Letter) -> str:
    if letter.correction is None or not announces_renewal(letter):
        return ""
    return f"この通知は、{format_date(letter.correction.asked_on)}に求めた補正の期限を、改めて定めるものです。"
