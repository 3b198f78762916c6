"""運用状況: the figures of a fiscal year as data (docs/annual-report.md); what is not known is None, never 0."""

from dataclasses import asdict
from typing import Any

from nerima_core.common.municipality import localize
from nerima_privacy.reports import incident_table
from nerima_privacy.reports.facts import Facts, facts_of
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.requests import request_figures, request_totals

AS_ISSUED = "発行した運用状況は、いまの記録と同じである"  # released


def annual_report(year: int) -> dict[str, Any]:
    """The report of the fiscal year that begins in `year`; the keys are described in docs/annual-report.md.

    Of an issued report what it said when it was issued, with whether the registers still say so.
    """
    report = AnnualReport.objects.of_year(year)
    if report.printed is None:
        return data_of(facts_of(year))
    issued, now = report.printed["data"], data_of(facts_of(year, as_recorded=True))
    return issued | {"checks": [*issued["checks"], {"rule": AS_ISSUED, "holds": _figures(issued) == _figures(now)}]}


def data_of(facts: Facts) -> dict[str, Any]:
    """The facts with the keys of the programming interface."""
    provenance = facts.provenance
    asked = request_figures(facts.requests)
    return {
        "fiscal_year": facts.year,
        "as_of": facts.last_day.isoformat(),
        "requests": asked["requests"] or request_totals(provenance.number("requesters"), provenance.number("requests")),
        "days": asked["days"],
        "appeals": provenance.number("appeals"),
        **facts.stocks,
        **{code: provenance.number(code) for code in ("out_of_purpose_persons", "provision_persons")},
        "assessments": _reviews(facts),
        "incidents": None
        if facts.incident_count is None
        else [incident_table.data_of(row) for row in facts.incidents["rows"]],
        "checks": [*asked["checks"], *incident_table.checks(facts.table)],
        **provenance.as_data(),
    }


def _reviews(facts: Facts) -> list[dict[str, Any]] | None:
    """第三者点検 of the year; None where none is registered up to then."""
    if facts.reviews is None:
        return None
    return [
        asdict(one) | {"departments": list(one.departments), "reviewed_on": one.reviewed_on.isoformat()}
        for one in facts.reviews
    ]


def _figures(data: dict[str, Any]) -> dict[str, Any]:
    """Declaring a register complete changes no figure, nor does 市直営 for what was issued as 区直営."""
    if data["incidents"]:
        data = data | {"incidents": [row | {"actor": localize(row["actor"] or "")} for row in data["incidents"]]}
    ignored = ("checks", "provisional", "carried_over_source")
    return {name: value for name, value in data.items() if name not in ignored}
