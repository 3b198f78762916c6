"""正誤: what an issued report said otherwise than the registers say now, place by place.

Nothing is typed: each line follows from the frozen values and today's, so that nothing can be left out.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from common.municipality import localize
from history.conflicts import Difference
from incidents.publication import sheets as yearly_table
from reports.facts import facts_of
from reports.models import AnnualReport
from reports.provenance import CARRIED_OVER, Declarations
from reports.sheets import as_it_stands
from reports.texts import FIGURES, figure_words

NOTHING = "（なし）"
_UNITS = {code: (name, unit) for name, (code, unit) in FIGURES.items()}


def corrections(report: AnnualReport, declarations: Declarations | None = None) -> list[Difference]:
    """正誤 of an issued report, in the order of its sheet; none for one that was not issued."""
    if report.printed is None:
        return []
    now = as_it_stands(report, facts_of(report.fiscal_year, as_recorded=True, declarations=declarations))
    return differences(report.printed["sheet"], now)


def differences(before: Mapping[str, Any], after: Mapping[str, Any]) -> list[Difference]:
    """Every place at which two states of a report differ."""
    return between(dict(places(before)), dict(places(after)))


def between(old: Mapping[str, str], new: Mapping[str, str]) -> list[Difference]:
    """The same for their `places`."""
    return [
        Difference(place, old.get(place, NOTHING), new.get(place, NOTHING))
        for place in dict.fromkeys([*old, *new])
        if old.get(place) != new.get(place)
    ]


def places(values: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """(Where, what it says) of everything that comes from the registers."""
    carried = values.get("carried_over", {})
    for code, number in values["figures"].items():
        name, unit = _UNITS[code]
        yield name, figure_words(number, unit, CARRIED_OVER if code in carried else "")
    yield "審査請求", values["appeals"]
    for table in values["tables"]:
        for part in [*table["parts"], {"heading": "", "lines": [table["total"]]}]:
            for line in part["lines"]:
                for column, (number, _) in zip(table["columns"], line["cells"], strict=True):
                    # A 市 may have issued 表1 while its rows were called 区民.
                    where = (table["heading"], part["heading"], localize(line["label"]), column)
                    yield "　".join(filter(None, where)), f"{number:,}"
    yield from _reviews(values["reviews"], carried.get("reviews"))
    yield from _incidents(values["incidents"], carried.get("incidents"))


def _reviews(tables: list[Mapping[str, Any]] | None, carried: int | None) -> Iterator[tuple[str, str]]:
    if tables is None:
        yield "第三者点検", figure_words(carried, "件", CARRIED_OVER)
        return
    for table in tables:
        for row in table["rows"]:
            yield f"{table['kind']}　{row['name']}　{row['day']}", "、".join(row["departments"])


def _incidents(told: Mapping[str, Any] | None, carried: int | None) -> Iterator[tuple[str, str]]:
    """A case is known by its words: its number follows from the others. Equal words are told apart by their order."""
    if told is None:
        yield "事務処理ミス", figure_words(carried, "件", CARRIED_OVER)  # released: errata store this place
        return
    seen: dict[str, int] = {}
    for row in told["rows"]:
        words = f"{row['kind']}　{yearly_table.told_of(row)}"
        seen[words] = seen.get(words, 0) + 1
        again = f"（{seen[words]}件目）" if seen[words] > 1 else ""
        facts = ("、".join(row["figures"]), row["cause"], "、".join(row["departments"]))
        yield f"{words}{again}", "／".join(filter(None, facts))
