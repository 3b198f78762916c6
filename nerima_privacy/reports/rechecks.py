"""Finds the issued annual reports whose errata (正誤表) do not match the current registers."""

from collections.abc import Iterator
from datetime import date
from functools import partial

from django.db.models import Min, Model, Q, QuerySet

from disclosures.models import Appeal, DisclosureRequest, Outcome, RequestCorrection
from incidents.cases.reopened_duties import YEAR_REACHES
from nerima_core.common import fiscal_year
from nerima_core.history.rechecks.comparisons import NO_ROW, Reach, Recheck, with_earlier_states
from nerima_privacy.reports import errata
from nerima_privacy.reports.corrections import corrections
from nerima_privacy.reports.facts import STOCKS
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.provenance import Declarations
from registry.records.models import SurveyRow, SurveySheet


def _differing_reports(day: date) -> Iterator[AnnualReport]:
    declarations = Declarations()
    for report in AnnualReport.objects.exclude(issued_on=None):
        differences = corrections(report, declarations)
        lines = errata.in_effect(report)
        if errata.unpublished(differences, lines) or errata.outdated(differences, lines):
            yield report


def _years_from(column: str, written: QuerySet) -> Q:
    """Return a filter for the annual reports that the changes in the history rows `written` may affect.

    These are the reports from the earliest fiscal year in `column` on. Later years are included because a disclosure
    request's appeals count in them.
    """
    first = with_earlier_states(written).aggregate(first=Min(column))["first"]
    if first is None:  # its parent was struck out, which the parent's own table shows
        return NO_ROW
    return Q(fiscal_year__gte=first)


def _years_of_periods(written: QuerySet) -> Q:
    """Return a filter for the annual reports that a changed `valid_from` or `valid_to` in `written` may affect.

    `written` are history rows. The filter starts at the fiscal year of the earliest old or new date. Most writes end an
    old version today or later, which changes no past year's totals.
    """
    new_states = set(written.values_list("pk", flat=True))
    states = with_earlier_states(written).order_by("pk")
    periods: dict[int, list[date | None]] = {}
    moved_days: list[date] = []
    for state, version, change, *period in states.values_list("pk", "id", "history_type", "valid_from", "valid_to"):
        before = periods.get(version, [None, None])
        periods[version] = [None, None] if change == "-" else period
        for old_day, new_day in zip(before, periods[version], strict=True):
            if state in new_states and old_day != new_day:
                moved_days.extend(filter(None, (old_day, new_day)))
    if not moved_days:
        return NO_ROW
    return Q(fiscal_year__gte=fiscal_year.of(min(moved_days)))


_REACHES: dict[type[Model], Reach] = {
    **YEAR_REACHES,
    **dict.fromkeys(STOCKS.values(), _years_of_periods),
    DisclosureRequest: partial(_years_from, "fiscal_year"),
    Outcome: partial(_years_from, "case__fiscal_year"),
    RequestCorrection: partial(_years_from, "case__fiscal_year"),
    Appeal: partial(_years_from, "case__fiscal_year"),
    SurveySheet: partial(_years_from, "survey__fiscal_year"),
    SurveyRow: partial(_years_from, "survey__fiscal_year"),
}
ISSUED_REPORTS = Recheck("issued_reports", _differing_reports, _REACHES)
