"""The annual report as an outgoing document that is approved and issued.

It is identified by its fiscal year, because it has no row until it is first saved.
"""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.urls import reverse
from django.utils import timezone

from incidents.publication import sheets as yearly_table
from nerima_core.common import fiscal_year
from nerima_core.dispatches.kinds import Description, LayoutUse, Options, PaperKind
from nerima_core.dispatches.layout_omissions import sheet_use
from nerima_core.dispatches.models import Dispatch
from nerima_core.history.fact_snapshots import ChangedFact, Fact
from nerima_core.history.write_context import Actor
from nerima_core.organization.municipality import organ_name
from nerima_privacy.reports import sheets, survey_coverage
from nerima_privacy.reports.corrections import between, places
from nerima_privacy.reports.facts import PAPER_KIND, facts_to_issue
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.services import annual


def _values(report: AnnualReport) -> Mapping[str, Any]:
    """Return what the report said when it was issued, or what it would say if it were issued now."""
    if report.printed is not None:
        return sheets.values(report)
    return sheets.as_it_stands(report, facts_to_issue(report.fiscal_year))


class AnnualReports(PaperKind):
    code = PAPER_KIND
    label = "運用状況"
    model = AnnualReport
    has_harmless_title = True
    action, route, read_action = "issue_annual_report", "annual_report", "annual_report"
    print_route = "print_annual_report"

    def key_of(self, row: Any) -> int:
        return int(row.fiscal_year)

    def get(self, key: int) -> Any:
        return AnnualReport.objects.of_year(key)

    def lock(self, key: int) -> Any:
        return AnnualReport.objects.select_for_update().of_year(key)

    def url(self, dispatch: Dispatch, route: str = "") -> str:
        return reverse(route, args=[dispatch.row]) if route else reverse(self.route, query={"year": dispatch.row})

    def describe(self, row: Any, options: Options) -> Description:
        return Description(str(row), organ_name(), row.issued_on or timezone.localdate())

    def page(self, row: Any, options: Options) -> str:
        note = options.get("remark", "").strip().replace("\r\n", "\n")
        return sheets.fragment(row, {**_values(row), "note": note})

    def layout_use(self, row: AnnualReport, options: Options) -> LayoutUse | None:
        if row.printed is not None:
            return None
        layouts = sheets.wording_of(row)

        def read_values() -> dict[str, object]:
            values = _values(row)
            figures = [words for _, words in places(values)]
            return {**values, "incident_layout": layouts[yearly_table.CODE], "worded_figures": figures}

        return sheet_use(layouts[sheets.CODE], fiscal_year.last_day(row.fiscal_year), read_values)

    def facts(self, row: AnnualReport) -> list[Fact]:
        """Return the report's contents as facts, one for each place in the report.

        They serve only to show what has changed. Until the report is issued, its page is rendered from the current
        registers.
        """
        return [Fact(place, place, words) for place, words in places(_values(row))]

    def changes(self, row: AnnualReport, dispatch: Dispatch) -> list[ChangedFact]:
        """Return how the report differs from the snapshot in `dispatch`, including table rows that were added or
        removed.
        """
        found = between(dict(old.values()), dict(places(_values(row)))) if (old := dispatch.made_from) else []
        return [ChangedFact(one.label, one.before, one.after) for one in found]

    def cautions(self, row: AnnualReport) -> list[str]:
        return survey_coverage.cautions(row.fiscal_year)

    def case_began_on(self, row: AnnualReport) -> date:
        last = fiscal_year.last_day(row.fiscal_year)
        return last if last < timezone.localdate() else fiscal_year.first_day(row.fiscal_year)

    def require_ready(self, row: Any, options: Options, on: date, actor: Actor) -> None:
        annual.require_ready(row.fiscal_year, options.get("remark", ""), on, actor)
