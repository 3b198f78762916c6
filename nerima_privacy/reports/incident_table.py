"""表6: 個人情報に係る事務処理ミス of a fiscal year as data, from what its table says to everybody."""

from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import Any

from incidents.cases import figures
from incidents.models import ActorKind, Certainty, Quantity, YearlyTable
from incidents.publication import sheets as yearly_table
from incidents.publication import told, yearly

IS_AS_RECORDED = "公表した表6は、いまの記録と同じである"  # released


def texts(table: YearlyTable) -> Sequence[Mapping[str, Any]]:
    """The rows as they were issued; before that, as the facts are now."""
    return yearly_table.values(table)["rows"]


def data_of(row: Mapping[str, Any]) -> dict[str, Any]:
    """One of `texts` with the keys of docs/annual-report.md; of a case that is not published number and kind alone."""
    is_told = bool(row["month"])  # no case that is told is without its day
    return {
        "number": row["number"],
        "kind": row["kind"],
        "month": _month(row["month"]) if is_told else None,
        "actor": _actor(row["actor"]) if is_told else None,
        "departments": list(row["departments"]),
        "quantities": _quantities(row),
    }


def _quantities(row: Mapping[str, Any]) -> list[dict[str, Any]]:
    """A table that an earlier release issued holds its figures only in words."""
    return [dict(figure) for figure in row.get("quantities") or map(_quantity, row["figures"])]


def checks(table: YearlyTable) -> list[dict[str, Any]]:
    """Whether an issued table still says what the log says: a case may have been cancelled or put right since."""
    if table.printed is None:
        return []
    return [{"rule": IS_AS_RECORDED, "holds": not yearly.differs(table.printed, yearly_table.as_it_stands(table))}]


def _actor(words: str) -> str:
    """「委託事業者」 of 「委託事業者（区内病院）」; the ward's own cases name nobody."""
    return words.partition("（")[0] or str(ActorKind.WARD.label)


# A table says the same few months and figures again and again.
@lru_cache(maxsize=1024)
def _month(words: str) -> str:
    """「2022-01」; the year alone where no month is known."""
    day = told.day_in(words)
    if day.start is None:
        return ""
    is_month = day.end is not None and (day.start.year, day.start.month) == (day.end.year, day.end.month)
    return f"{day.start:%Y-%m}" if is_month else f"{day.start:%Y}"


@lru_cache(maxsize=1024)
def _quantity(words: str) -> Mapping[str, Any]:
    (figure,) = figures.parse(words)
    unit = Quantity(**figure._asdict()).unit_words
    return {"value": figure.value, "unit": unit, "certainty": str(Certainty(figure.certainty).label)}
