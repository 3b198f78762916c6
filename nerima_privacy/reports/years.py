"""年度の選択: the year that a page of the report shows, and those that it offers."""

from datetime import date

from disclosures.models import DisclosureRequest
from incidents.publication import yearly
from nerima_core.common import fiscal_year
from nerima_core.common.year_input import requested_year
from nerima_privacy.reports.models import AnnualReport, CarriedOverYear

LEAST = 6  # years to choose from, though nothing may be registered of some


def choose_year(asked: str, on: date) -> tuple[int, list[tuple[int, str, bool]], str]:
    """Any year that has begun by the day `on`; unless told, the one that ended last.

    With it come the options (year, label, is chosen), newest first, and why it is not the year asked for.
    """
    this_year = fiscal_year.of(on)
    wanted, error = requested_year(asked, on)
    chosen = wanted or this_year - 1
    first = min(yearly.first_year() or this_year, this_year - LEAST + 1)
    years = sorted({*range(first, this_year + 1), *_years_with_figures(), chosen}, reverse=True)
    options = [(year, fiscal_year.label(year), year == chosen) for year in years if year <= this_year]
    return chosen, options, error and f"{error}{fiscal_year.label(chosen)}を表示しています。"


def _years_with_figures() -> list[int]:
    first, *others = (
        model.objects.order_by().values_list("fiscal_year", flat=True)
        for model in (AnnualReport, CarriedOverYear, DisclosureRequest)
    )
    return list(first.union(*others).order_by())
