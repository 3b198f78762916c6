"""Break down (内訳) a fiscal year's requests by month, organ and kind of requester, with their outcomes and copies.

The counting is done in the database. Everything is attributed to the month in which its request was received. Each
decision counts separately, except one that revises an earlier decision.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import Any

from django.db.models import Count, Exists, F, OuterRef, Q, QuerySet, Sum

from disclosures.kinds import KINDS
from disclosures.models import DisclosureRequest, Execution, Method, Outcome, OutcomeKind, RequesterKind
from disclosures.statistics.behind import REQUESTS, Figure
from disclosures.statistics.comparing import Cell, Line
from disclosures.statistics.counting import SHOWN
from disclosures.statistics.dimensions import (
    HEADINGS,
    MONTH,
    NO_ORGAN,
    ORGAN,
    REQUESTER_KIND,
    SEVERAL_ORGANS,
    expressions,
)
from disclosures.statistics.tables import regime_of
from disclosures.statistics.words import kind_words, outcome_words
from nerima_core.organization.models import Department, DepartmentKind

_MONTHS = (*range(4, 13), 1, 2, 3)
_OTHER_ORGANS = {SEVERAL_ORGANS: "複数の実施機関", NO_ORGAN: "所管課への照会なし"}
# Earlier releases had no combined method, and recorded copies given during a visit under viewing (閲覧).
_HAS_COPIES = ~Q(method=Method.READING) | Q(sheets__gt=0) | Q(discs__gt=0)
# The columns about carrying out disclosure (開示の実施): code to (label, unit, aggregate).
_EXECUTIONS: Mapping[str, tuple[str, str, Any]] = {
    "readings": ("閲覧", "件", Count("pk", filter=Q(method__in=(Method.READING, Method.BOTH)))),
    "copies": ("写しの交付", "件", Count("pk", filter=_HAS_COPIES & Q(returned_on=None))),
    "copied_sheets": ("写しの枚数", "枚", Sum("sheets", filter=Q(returned_on=None), default=0)),
    "fees": ("費用", "円", Sum("fee", default=0)),
}
_UNRECORDED = "unrecorded"  # counts the decisions to disclose that have no record of being carried out
# (year, dimension) → the dimension's value → (what is counted, kind of request) → number
Counts = Mapping[tuple[int, str], Mapping[int, Counter[tuple[str, str]]]]


@dataclass(frozen=True)
class Measure:
    """A column of a breakdown table.

    `code` is REQUESTS, an outcome kind or a key of _EXECUTIONS. An empty `kind` means all kinds of request.
    """

    group: str
    label: str
    code: str
    kind: str = ""
    unit: str = "件"

    def of(self, counts: Counter[tuple[str, str]]) -> int:
        """Return this column's number from one table row's `counts`."""
        return sum(number for (code, kind), number in counts.items() if code == self.code and self.kind in ("", kind))

    def is_recorded(self, counts: Counter[tuple[str, str]]) -> bool:
        """Return False if this column's number is 0 although some disclosures of the row have no record."""
        return self.code not in _EXECUTIONS or bool(self.of(counts)) or not _count_unrecorded(counts)


@dataclass(frozen=True)
class Breakdown:
    """One table of request statistics, broken down by month, organ or kind of requester."""

    code: str
    heading: str
    measures: Sequence[Measure]
    lines: Sequence[Line]
    total: Line
    unrecorded: int

    @property
    def groups(self) -> list[tuple[str, int]]:
        """The upper header row, as (heading, number of columns spanned) pairs."""
        return [(group, len(list(columns))) for group, columns in groupby(self.measures, lambda one: one.group)]


def breakdowns(year: int, *, compares: bool = True) -> list[Breakdown]:
    """Return the fiscal year's request statistics by month, organ and kind of requester, as three tables.

    Each cell also has the previous year's figure, or None if that year had no requests or `compares` is false.
    This takes five queries, however many requests there are.
    """
    counts = _count((year, year - 1) if compares else (year,))
    measures = list(_measures(year, _total(counts[year, MONTH])))
    labels = {
        MONTH: {month: f"{month}月" for month in _MONTHS},
        ORGAN: dict(Department.objects.filter(kind=DepartmentKind.ORGAN).order_by("pk").values_list("pk", "name"))
        | _OTHER_ORGANS,
        REQUESTER_KIND: dict(RequesterKind.objects.values_list("pk", "name")),
    }
    return [_table(year, dimension, labels[dimension], measures, counts) for dimension in HEADINGS]


def _count(years: Sequence[int]) -> Counts:
    counts: Counts = defaultdict(lambda: defaultdict(Counter))

    def add(row: Mapping[str, Any], code: str, number: int) -> None:
        for dimension in HEADINGS:
            counts[row["by_year"], dimension][row[f"by_{dimension}"]][code, row["by_kind"]] += number

    for row in _grouped(DisclosureRequest.objects.all(), "", years).annotate(number=Count("pk")):
        add(row, REQUESTS, row["number"])
    first = Outcome.objects.standing().filter(earlier=None)
    is_unrecorded = Q(~Exists(Execution.objects.standing().filter(case=OuterRef("case"))), kind__in=sorted(SHOWN))
    numbers = {"number": Count("pk"), _UNRECORDED: Count("pk", filter=is_unrecorded)}
    for row in _grouped(first, "case__", years, "kind").annotate(**numbers):
        add(row, row["kind"], row["number"])
        add(row, _UNRECORDED, row[_UNRECORDED])
    sums = {code: aggregate for code, (_, _, aggregate) in _EXECUTIONS.items()}
    for row in _grouped(Execution.objects.standing(), "case__", years).annotate(**sums):
        for code in sums:
            add(row, code, row[code])
    return counts


def _grouped(rows: QuerySet, path: str, years: Sequence[int], *fields: str) -> Any:
    keys = {"year": F(f"{path}fiscal_year"), "kind": F(f"{path}kind"), **expressions(path)}
    rows = rows.filter(**{f"{path}fiscal_year__in": years}).order_by()
    return rows.values(*fields, **{f"by_{name}": expression for name, expression in keys.items()})


def _total(rows: Mapping[int, Counter[tuple[str, str]]]) -> Counter[tuple[str, str]]:
    return sum(rows.values(), Counter())


def _count_unrecorded(counts: Counter[tuple[str, str]]) -> int:
    return sum(number for (code, _), number in counts.items() if code == _UNRECORDED)


def _measures(year: int, total: Counter[tuple[str, str]]) -> Iterator[Measure]:
    """Yield the columns of the breakdown tables, omitting request kinds and outcomes that did not occur in the year."""
    regime = regime_of(year)
    kinds = [kind for kind in KINDS[regime] if total[REQUESTS, kind]]
    for kind in kinds:
        yield Measure("請求件数", kind_words(kind), REQUESTS, kind)
    yield Measure("請求件数", "合計", REQUESTS)
    for kind in kinds:
        for outcome in OutcomeKind:
            if total[outcome, kind]:
                yield Measure(f"{kind_words(kind)}の処理", outcome_words(outcome, kind, regime), outcome, kind)
    for code, (label, unit, _) in _EXECUTIONS.items():
        yield Measure("開示の実施", label, code, unit=unit)


def _table(
    year: int, dimension: str, labels: Mapping[int, str], measures: Sequence[Measure], counts: Counts
) -> Breakdown:
    now, before = counts[year, dimension], counts[year - 1, dimension]

    def line(label: str, key: int | None) -> Line:
        new, old = (_total(rows) if key is None else rows.get(key, Counter()) for rows in (now, before))
        code = "" if key is None else str(key)
        cells = [
            Cell(
                measure.of(new),
                measure.of(old) if before and measure.is_recorded(old) else None,
                Figure(year, dimension, code, measure.kind) if measure.code == REQUESTS else None,
                measure.is_recorded(new),
            )
            for measure in measures
        ]
        return Line(label, cells)

    lines = [line(label, key) for key, label in labels.items() if dimension == MONTH or key in now]
    unrecorded = _count_unrecorded(_total(now))
    return Breakdown(dimension, f"{HEADINGS[dimension]}の状況", measures, lines, line("合計", None), unrecorded)
