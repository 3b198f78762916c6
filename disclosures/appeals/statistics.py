"""Statistics on what became of appealed decisions (裁決の状況). The yearly tables still count the original decision."""

from collections import Counter
from datetime import date

from django.db.models import Exists, OuterRef

from disclosures.appeals.current_decision import decision_in_force, last_revision, new_kind_of, result_label_for
from disclosures.appeals.rules import overturns
from disclosures.models import Appeal, Outcome, OutcomeKind
from nerima_core.common import fiscal_year


def appeal_years() -> set[int]:
    """Return the fiscal years in which an appeal was filed or ruled on."""
    rows = Appeal.objects.standing().values_list("filed_on", "ruled_on")
    return {fiscal_year.of(day) for days in rows for day in days if day}


def results_after_appeal(year: int) -> list[tuple[str, str, str, int]]:
    """Count a fiscal year's rulings, as rows of (original decision, ruling, result after the ruling, count).

    A withdrawn appeal counts as a ruling.
    """
    days = (fiscal_year.first_day(year), fiscal_year.last_day(year))
    rows = (
        Appeal.objects.standing().filter(ruled_on__range=days).select_related("case", "outcome__case", "filed_against")
    )
    others = Appeal.objects.standing().filter(outcome=OuterRef("outcome")).exclude(pk=OuterRef("pk"))
    counts = Counter(_row_labels(row, has_others=row.has_others) for row in rows.annotate(has_others=Exists(others)))
    return [(*words, count) for words, count in sorted(counts.items())]


def _row_labels(appeal: Appeal, *, has_others: bool) -> tuple[str, str, str]:
    if appeal.outcome is None:
        return "不作為", appeal.get_ruling_display(), "―"
    first = result_label_for(appeal.outcome, (appeal.filed_against or appeal.outcome).kind)
    kind = appeal.outcome.kind
    if overturns(appeal):
        kind = new_kind_of(appeal)
    elif appeal.outcome.is_replaced or has_others:  # only these cases need queries
        kind = _kind_in_force(appeal.outcome, appeal.ruled_on or date.max)
    result = result_label_for(appeal.outcome, kind) if kind else "未決定"
    return first, appeal.get_ruling_display(), result


def _kind_in_force(outcome: Outcome, day: date) -> str:
    """Return the kind of the disclosure decision in force on `day`, after the office's own revisions of it.

    Returns "" if the decision was revoked (職権取消し) without a new one.
    """
    decision = decision_in_force(last_revision(outcome, day), day)
    return "" if decision.kind == OutcomeKind.REVOKED else decision.kind
