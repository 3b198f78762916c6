"""正誤: what an issued report said otherwise than the registers say now, place by place.

Nothing is typed: each line follows from the frozen values and today's, so that nothing can be left out.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from incidents.publication import left_out
from incidents.publication import sheets as yearly_table
from nerima_core.common.municipality import localize
from nerima_core.history.conflicts import Difference
from nerima_privacy.reports import errata, survey_coverage
from nerima_privacy.reports.facts import facts_of
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.provenance import CARRIED_OVER, Declarations
from nerima_privacy.reports.sheets import as_it_stands
from nerima_privacy.reports.texts import FIGURES, figure_words

NOTHING = "（なし）"
# A band of 表3 is the same place whether or not its label names its first day.
_FIRST_DAY_OF_BAND = re.compile(r"^\d+日から(?=\d+日かかった)")
_UNITS = {code: (name, unit) for name, (code, unit) in FIGURES.items()}
_COVERAGE = "延べ人数を回答した課"
_SURVEY_PLACES = {_COVERAGE, *(_UNITS[code][0] for code in survey_coverage.SUMS)}


def corrections(report: AnnualReport, declarations: Declarations | None = None) -> list[Difference]:
    """正誤 of an issued report, in the order of its sheet; none for one that was not issued."""
    if report.printed is None:
        return []
    facts = facts_of(report.fiscal_year, as_recorded=True, declarations=declarations)
    now = as_it_stands(report, facts)
    issued = report.printed["sheet"]
    # Only a report that named a gap in the survey has such a note to correct.
    now[survey_coverage.KEY] = survey_coverage.coverage(facts) if survey_coverage.KEY in issued else None
    # One that marked its carried-over figures is compared in the same words.
    now["is_plain"] = issued.get("is_plain", "carried_over" not in issued)
    if left_out.KEY not in issued:  # a report of an earlier release said nothing about what it leaves out
        del now[left_out.KEY]
    found = between(dict(places(issued)), dict(places(now)))
    if facts.persons.is_complete or not survey_coverage.is_being_corrected(report.fiscal_year):
        return found
    # The sums are unknown until the returned sheet is back, so what was published of them stands.
    published = [row.difference for row in errata.in_effect(report) if row.is_computed and row.place in _SURVEY_PLACES]
    return published + [difference for difference in found if difference.label not in _SURVEY_PLACES]


def between(old: Mapping[str, str], new: Mapping[str, str]) -> list[Difference]:
    """Every place at which two states of a report differ, from their `places`."""
    return [
        Difference(place, old.get(place, NOTHING), new.get(place, NOTHING))
        for place in dict.fromkeys([*old, *new])
        if old.get(place) != new.get(place)
    ]


def places(values: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """(Where, what it says) of everything that comes from the registers."""
    carried, mark = values.get("carried_over", {}), "" if values.get("is_plain") else CARRIED_OVER
    for code, number in values["figures"].items():
        name, unit = _UNITS[code]
        yield name, figure_words(number, unit, mark if code in carried else "")
    if coverage := values.get(survey_coverage.KEY):
        yield _COVERAGE, coverage["share"]
    yield "審査請求", values["appeals"]
    for table in values["tables"]:
        for part in [*table["parts"], {"heading": "", "lines": [table["total"]]}]:
            for line in part["lines"]:
                label = _FIRST_DAY_OF_BAND.sub("", line["label"])
                for column, (number, _) in zip(table["columns"], line["cells"], strict=True):
                    # A 市 may have issued 表1 while its rows were called 区民.
                    where = (table["heading"], part["heading"], localize(label), column)
                    yield "　".join(filter(None, where)), f"{number:,}"
    yield from _reviews(values["reviews"], figure_words(carried.get("reviews"), "件", mark))
    yield from _incidents(values["incidents"], figure_words(carried.get("incidents"), "件", mark))
    if kinds := values.get(left_out.KEY):
        yield left_out.LABEL, left_out.counts_text(kinds)


def incident_places(*tables: Mapping[str, Any] | None) -> set[str]:
    """Return the places of a report that the log of incidents decides, given states of its 表6."""
    rows = {place for table in (None, *tables) for place, _ in _incidents(table, "")}
    return {*rows, left_out.LABEL, _UNITS["leak_reports"][0]}


def _reviews(tables: list[Mapping[str, Any]] | None, total: str) -> Iterator[tuple[str, str]]:
    if tables is None:
        yield "第三者点検", total
        return
    for table in tables:
        for row in table["rows"]:
            yield f"{table['kind']}　{row['name']}　{row['day']}", "、".join(row["departments"])


def _incidents(told: Mapping[str, Any] | None, total: str) -> Iterator[tuple[str, str]]:
    """A case is known by its words: its number follows from the others. Equal words are told apart by their order."""
    if told is None:
        yield "事務処理ミス", total  # released: errata store this place
        return
    seen: dict[str, int] = {}
    for row in told["rows"]:
        words = f"{row['kind']}　{yearly_table.told_of(row)}"
        seen[words] = seen.get(words, 0) + 1
        again = f"（{seen[words]}件目）" if seen[words] > 1 else ""
        facts = ("、".join(row["figures"]), row["cause"], "、".join(row["departments"]))
        yield f"{words}{again}", "／".join(filter(None, facts))
