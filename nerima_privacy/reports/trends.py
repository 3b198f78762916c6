"""年度の推移: the main figures over the years, each year counted as its report counts it."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.db.models import Count, Q

from disclosures.models import DisclosureRequest
from incidents.models import Incident, YearlyTable
from nerima_core.common import charts, fiscal_year
from nerima_core.common.charts import Columns
from nerima_core.common.wareki import FIRST_DAY
from nerima_core.organization import features
from nerima_privacy.reports.facts import stocks
from nerima_privacy.reports.models import CARRIED_FIGURES
from nerima_privacy.reports.provenance import PROVISIONAL, Declarations, Provenance, section_of
from nerima_privacy.reports.texts import FIGURES
from registry.records.surveys import surveys

YEARS_SHOWN = 10
# What is compared, in the order of the report.
_COMPARED = [code for code in CARRIED_FIGURES if code not in {"appeals", "published_files", "reviews", "leak_reports"}]
_UNITS = dict(FIGURES.values()) | {"incidents": "件"}
PICTURES = ("requests", "incidents", "activities", "outsourcings")


@dataclass(frozen=True)
class Line:
    """推移の一行: a figure of each year, the oldest first; None where nothing says it."""

    code: str
    label: str
    unit: str
    numbers: Sequence[int | None]
    marks: Sequence[str]

    @property
    def cells(self) -> list[tuple[int | None, str]]:
        """Each number with its mark (reports.provenance)."""
        return list(zip(self.numbers, self.marks, strict=True))

    @property
    def change_mark(self) -> str:
        """A difference to or from a provisional count is provisional too."""
        return PROVISIONAL if PROVISIONAL in self.marks[-2:] and None not in self.numbers[-2:] else ""

    @property
    def change(self) -> str:
        """前年度との差 of the last year: 「+12」, 「−3」, 「±0」; 「―」 where there is nothing to compare with."""
        if len(self.numbers) < 2 or None in (before_and_now := self.numbers[-2:]):
            return "―"
        change = before_and_now[1] - before_and_now[0]  # type: ignore[operator]
        return f"{'+' if change > 0 else '−' if change else '±'}{abs(change):,}"


def years_up_to(last: int, number: int = YEARS_SHOWN) -> list[int]:
    """The fiscal years that are compared, the oldest first."""
    return list(range(max(last - number + 1, FIRST_DAY.year), last + 1))


def lines(years: Sequence[int], declarations: Declarations | None = None) -> list[Line]:
    """The main figures of `years`, in ten statements however many they are."""
    found = _by_year(years, declarations or Declarations())
    compared = []
    for code in _COMPARED:
        if features.is_on(section_of(code)):
            numbers = [year.number(code) for year in found]
            marks = [year.mark(code) for year in found]
            compared.append(Line(code, CARRIED_FIGURES[code], _UNITS[code], numbers, marks))
    return compared


def picture(line: Line, years: Sequence[int]) -> Columns:
    """The columns of a line, a carried-over one with *; a year that is unknown or provisional has none."""
    points = [
        (fiscal_year.label(year).removesuffix("年度") + ("*" if mark else ""), number)
        for year, (number, mark) in zip(years, line.cells, strict=True)
        if number is not None and mark != PROVISIONAL
    ]
    return charts.columns(points)


def marked_figures(found: Sequence[Line], place: int, mark: str) -> str:
    """The labels of the figures that bear `mark` in the year at `place`."""
    return "、".join(line.label for line in found if line.marks[place] == mark)


def _by_year(years: Sequence[int], declarations: Declarations) -> list[Provenance]:
    found: dict[int, dict[str, Any]] = {year: dict(counts) for year, counts in stocks(*years).items()}
    requests = DisclosureRequest.objects.filter(fiscal_year__in=years).order_by().values("fiscal_year")
    for row in requests.annotate(requests=Count("pk"), requesters=Count("requester", distinct=True)):
        found[row.pop("fiscal_year")] |= row
    for year, (uses, provisions) in surveys.persons_by_year().items():
        if year in found:
            found[year] |= {"out_of_purpose_persons": uses, "provision_persons": provisions}
    told = set(YearlyTable.objects.exclude(issued_on=None).values_list("fiscal_year", flat=True))
    counts = {str(year): Count("pk", filter=Q(pk__in=Incident.objects.in_fiscal_year(year))) for year in years}
    by_year = Incident.objects.slips().aggregate(**counts)
    for year in years:
        if by_year[str(year)] or year in told:  # as Facts.incident_count
            found[year]["incidents"] = by_year[str(year)]
    return [declarations.of(year, found[year], has_issued_table=year in told) for year in years]
