"""合計の点検: whether the figures of a report agree, and what is unlikely or unknown (domain §5.2)."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from disclosures.models import OutcomeKind
from disclosures.statistics import checks as rules
from nerima_privacy.reports import incident_table
from nerima_privacy.reports.facts import Facts
from nerima_privacy.reports.models import CARRIED_FIGURES
from nerima_privacy.reports.provenance import section_of
from nerima_privacy.reports.texts import FIGURES

REFUSALS = (
    OutcomeKind.PARTIAL, OutcomeKind.REFUSED, OutcomeKind.ABSENT, OutcomeKind.EXISTENCE_REFUSED, OutcomeKind.DECLINED,
    OutcomeKind.DISMISSED, OutcomeKind.PARTLY_ACCEPTED,
)  # fmt: skip


@dataclass(frozen=True)
class Check:
    """点検の一つ; what is only unlikely or unknown is a warning: the report may go out with it."""

    words: str
    holds: bool
    detail: str = ""
    is_warning: bool = False


def checks(facts: Facts, values: Mapping[str, Any]) -> list[Check]:
    """Those that do not hold first, then warnings, then what is right."""
    found = [*_sums(values), *_between(facts), *_unlikely(facts), *_leak_reports(facts, values)]
    found += [*_unknown(facts, values), *_provenance(facts, values)]
    return sorted(found, key=lambda check: (check.holds, check.is_warning))


def mismatches(found: Iterable[Check]) -> list[str]:
    """The checks that let a report be issued only with a note."""
    return [check.words for check in found if not check.holds and not check.is_warning]


def _sums(values: Mapping[str, Any]) -> Iterator[Check]:
    """Each column of 表1から表3: its lines against its total."""
    for number, table in enumerate(values["tables"], start=1):
        lines = [line for part in table["parts"] for line in part["lines"]]
        for place, column in enumerate(table["columns"]):
            counts, total = [line["cells"][place][0] for line in lines], table["total"]["cells"][place][0]
            words = f"表{number}　{column}の合計 {total:,}"
            yield Check(words, sum(counts) == total, "＋".join(f"{one:,}" for one in counts))


def _between(facts: Facts) -> Iterator[Check]:
    """What ties the tables together, and 表6 to the log."""
    for check in rules.checks(facts.requests) if facts.requests else ():
        yield Check(check.rule, check.holds)
    for check in incident_table.checks(facts.table):
        yield Check("公表した事故の年度別一覧は、現在の記録と同じである", check["holds"])


def _unlikely(facts: Facts) -> Iterator[Check]:
    groups = facts.requests.groups if facts.requests else ()
    refused = sum(group.count(outcome) for group in groups for outcome in REFUSALS)
    if facts.requests and refused < facts.requests.appealed:
        detail = f"審査請求 {facts.requests.appealed:,}件、応じなかった決定 {refused:,}件"
        yield Check("審査請求の件数が、請求に応じなかった決定の件数を上回っています", False, detail, is_warning=True)
    if facts.persons.sheets and not facts.persons.is_complete:
        detail = f"{facts.persons.sheets:,}課のうち {facts.persons.submitted:,}課が提出"
        yield Check("状況調査票を提出していない課があります", False, detail, is_warning=True)


def _leak_reports(facts: Facts, values: Mapping[str, Any]) -> Iterator[Check]:
    """Warn of more reports to the Commission than incidents. It can be right: some occurred in an earlier year."""
    reports = values["figures"].get("leak_reports")
    listed = facts.provenance.number("incidents")
    if not reports or listed is None or not _is_printed("leak_reports", values):
        return
    incidents = listed + sum(kind["count"] for kind in facts.kinds_left_out)
    if reports > incidents:
        detail = f"漏えい等報告 {reports:,}件、事故 {incidents:,}件"
        yield Check("漏えい等報告の件数が、この年度の事故の件数を上回っています", False, detail, is_warning=True)


def unknown_figures(facts: Facts, values: Mapping[str, Any]) -> list[str]:
    """What the report calls 不明."""
    unknown = {name: code for name, (code, _) in FIGURES.items() if values["figures"].get(code, 0) is None}
    tables = {"第三者点検": "reviews", "事故": "incidents"}
    unknown |= {name: code for name, code in tables.items() if facts.provenance.number(code) is None}
    return [name for name, code in unknown.items() if _is_printed(code, values)]


def open_figures(facts: Facts, values: Mapping[str, Any]) -> dict[str, int | None]:
    """The totals that are unknown (None) or provisional, by code."""
    numbers = {code: facts.provenance.number(code) for code in facts.provenance.counted} | values["figures"]
    pending = (code for code in CARRIED_FIGURES if code in numbers and _is_printed(code, values))
    return {code: numbers[code] for code in pending if numbers[code] is None or code in values.get("provisional", ())}


def _is_printed(code: str, values: Mapping[str, Any]) -> bool:
    return section_of(code) not in values.get("omitted", ())


def _unknown(facts: Facts, values: Mapping[str, Any]) -> Iterator[Check]:
    if names := unknown_figures(facts, values):
        yield Check("登録がないため、「不明」と記載する数があります", False, "、".join(names), is_warning=True)


def _provenance(facts: Facts, values: Mapping[str, Any]) -> Iterator[Check]:
    """Counts that are no facts yet, and carried-over figures beside which a register counts otherwise."""
    if codes := [code for code in values.get("provisional", ()) if _is_printed(code, values)]:
        names = "、".join(CARRIED_FIGURES[code] for code in codes)
        yield Check("台帳の登録が完了していないため、「未確定」と記載する数があります", False, names, is_warning=True)
    provenance = facts.provenance
    differences = [
        f"{CARRIED_FIGURES[code]}（移行値 {number:,}、台帳 {provenance.counted[code]:,}）"
        for code, number in provenance.carried.items()
        if provenance.counted.get(code) and provenance.differs(code)
    ]
    if differences:
        yield Check(
            "台帳の件数と異なる移行値があります。移行値を掲載します", False, "、".join(differences), is_warning=True
        )
