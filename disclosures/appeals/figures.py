"""裁決の状況: what became of the appealed decisions. The tables of a year go on counting the first decision."""

from collections import Counter

from common import fiscal_year
from disclosures.appeals.decisions import new_kind_of, result_words
from disclosures.appeals.rules import overturns
from disclosures.models import Appeal


def results_after_appeal(year: int) -> list[tuple[str, str, str, int]]:
    """The first decision, the ruling, the result after it, and how many; of the rulings of a fiscal year."""
    days = (fiscal_year.first_day(year), fiscal_year.last_day(year))
    rows = Appeal.objects.standing().filter(ruled_on__range=days).select_related("case", "outcome__case")
    return [(*words, count) for words, count in sorted(Counter(map(_words, rows)).items())]


def _words(appeal: Appeal) -> tuple[str, str, str]:
    if appeal.outcome is None:
        return "不作為", appeal.get_ruling_display(), "―"
    result = first = result_words(appeal.outcome, appeal.outcome.kind)
    if overturns(appeal):
        kind = new_kind_of(appeal)
        result = result_words(appeal.outcome, kind) if kind else "未決定"
    return first, appeal.get_ruling_display(), result
