"""事故の一覧の欄: what its boxes offer, and how many cases it has; one statement for all of it."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import CharField, Func, IntegerField, QuerySet, Value

from common import fiscal_year
from incidents.models import ActorKind, CauseCode, IncidentKind, IncidentStatus
from incidents.narrowing import UNKNOWN
from web.filters import select_box

LABELS = {"kind": "種別", "status": "状態", "year": "年度", "cause": "原因", "actor": "発生元"}
# The parts of the statement have the columns what, number, words and place.
_KINDS = IncidentKind.objects.order_by().values_list(Value("kind"), "pk", "name", "position")
_CAUSES = CauseCode.objects.order_by().values_list(Value("cause"), "pk", "name", "position")
# Not Min and Count: for those Django would group by case.
_FIRST_DAY = Func("occurred_on__start", function="MIN", output_field=CharField())
_COUNT = Func(template="COUNT(*)", output_field=IntegerField())


@dataclass(frozen=True)
class Offered:
    """選べるもの: by box its choices (value, words), and the number of cases that the list has."""

    choices: Mapping[str, Sequence[tuple[str, str]]]
    total: int

    def selects(self, wanted: Mapping[str, str]) -> list[dict[str, Any]]:
        """The boxes as ui/list.html wants them."""
        return [select_box(name, LABELS[name], self.choices[name], wanted.get(name, "")) for name in LABELS]

    def shown(self, wanted: Mapping[str, str]) -> set[str]:
        """The parts of `wanted` that a box shows as chosen."""
        return {name for name in LABELS if wanted.get(name) in dict(self.choices[name])}


def offered(in_sight: QuerySet, rows: QuerySet, today: date) -> Offered:
    """The choices for who sees the cases `in_sight`, with the number of `rows`."""
    first = in_sight.order_by().values_list(Value("first"), Value(0), _FIRST_DAY, Value(0))
    count = rows.order_by().values_list(Value("rows"), _COUNT, Value(""), Value(0))
    found: dict[str, list[tuple[int, int, str]]] = defaultdict(list)
    for what, number, words, place in _KINDS.all().union(_CAUSES.all(), first, count, all=True):
        found[what].append((place, number, words))
    return Offered(
        choices={
            "kind": _in_order(found["kind"]),
            "cause": [*_in_order(found["cause"]), (UNKNOWN, "未分類")],
            "year": _years([words for _, _, words in found["first"]], today),
            "actor": ActorKind.choices,
            "status": IncidentStatus.choices,
        },
        total=sum(number for _, number, _ in found["rows"]),
    )


def _in_order(rows: list[tuple[int, int, str]]) -> list[tuple[str, str]]:
    return [(str(key), name) for _, key, name in sorted(rows)]


def _years(first_days: Sequence[str | None], today: date) -> list[tuple[str, str]]:
    """From the present one back to that of the oldest case."""
    oldest = min((fiscal_year.of(date.fromisoformat(day)) for day in first_days if day), default=fiscal_year.of(today))
    return [(str(year), fiscal_year.label(year)) for year in range(fiscal_year.of(today), oldest - 1, -1)]
