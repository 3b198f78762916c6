"""An unanswered 補正 can be asked for again with a new period. It stays one row, and the term stays stopped.

The trail counts these renewals, and a letter's `extension_round` says which of them it tells.
"""

from django.db.models import Count, OuterRef, Subquery

from disclosures.models import Letter, LetterKind, RequestCorrection
from nerima_core.common.wareki import format_date

RENEWAL = "ask_request_correction"  # the action, on a row that exists already


def renewal_count() -> Subquery:
    entries = RequestCorrection.history.filter(id=OuterRef("pk"), action=RENEWAL, history_type="~")
    return Subquery(entries.order_by().values("id").annotate(count=Count("history_id")).values("count"))


def renewals_of(row: RequestCorrection) -> int:
    """Return the count that `related_rows` has read with the row."""
    return getattr(row, "renewals", None) or 0


def is_renewable(row: object) -> bool:
    return isinstance(row, RequestCorrection) and not (row.is_notice_unsent or row.corrected_on)


def tells_renewal(letter: Letter) -> bool:
    return bool(letter.kind == LetterKind.CORRECTION and letter.extension_round)


def renewal_line(letter: Letter) -> str:
    if letter.correction is None or not tells_renewal(letter):
        return ""
    return f"この通知は、{format_date(letter.correction.asked_on)}に求めた補正の期限を、改めて定めるものです。"
