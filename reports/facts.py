"""年度の事実: what the registers say of a fiscal year, read once for the page, the sheet, the files and the data.

Stock is what was in force on March 31, by validity, never by the trail. None: nothing is registered that would say it.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Count, Q

from assessments import reading as assessments
from assessments.reading import Reviewed
from common import fiscal_year
from disclosures.statistics.reading import figures_of
from disclosures.statistics.tables import Figures
from file_register.models import PersonalFileVersion
from incidents.models import Statement, YearlyTable
from incidents.sheets import yearly_table
from records import surveys
from records.models import LinkageVersion, OutsourcingVersion
from records.surveys import Totals
from registry.models import ActivityVersion

STOCKS: Mapping[str, Any] = {
    "activities": ActivityVersion,
    "files": PersonalFileVersion,
    "outsourcings": OutsourcingVersion,
    "linkages": LinkageVersion,
}


@dataclass(frozen=True)
class Facts:
    """年度の事実; `reviews` are 第三者点検, `incidents` what 表6 says: as it was issued, else as the log is now."""

    year: int
    requests: Figures | None
    stocks: Mapping[str, int | None]
    persons: Totals
    reviews: Sequence[Reviewed] | None
    table: YearlyTable
    incidents: Mapping[str, Any]

    @property
    def last_day(self) -> date:
        """基準日: March 31."""
        return fiscal_year.last_day(self.year)

    @property
    def incident_count(self) -> int | None:
        """事務処理ミスの件数; that a year had none, its issued 表6 alone can say."""
        return len(self.incidents["rows"]) or (0 if self.table.issued_on else None)

    def leak_reports(self, law: str = "") -> int | None:
        """漏えい等報告: the cases of which the Commission was told; without a log of the year none is not known."""
        told = Statement.objects.leak_reports_in(self.year, law).order_by().values("incident").distinct().count()
        return told or (None if self.incident_count is None else 0)


def facts_of(year: int, *, as_recorded: bool = False) -> Facts:
    """The facts of one fiscal year; the number of statements does not depend on what is registered.

    `as_recorded`: the incidents as the log is now, also where 表6 was issued.
    """
    table = YearlyTable.objects.of_year(year)
    is_reviewed = assessments.has_reviews_by(fiscal_year.last_day(year))
    return Facts(
        year=year,
        requests=figures_of(year).get(year),
        stocks=stocks(year)[year],
        persons=surveys.totals(year),
        reviews=assessments.reviewed_in(year) if is_reviewed else None,
        table=table,
        incidents=yearly_table.as_it_stands(table) if as_recorded else yearly_table.values(table),
    )


def stocks(*years: int) -> dict[int, dict[str, int | None]]:
    """How many of each register were in force at the end of these years; one statement a register."""
    found = stocks_on(*map(fiscal_year.last_day, years))
    return {year: found[fiscal_year.last_day(year)] for year in years}


def stocks_on(*days: date) -> dict[date, dict[str, int | None]]:
    """The same on any days; None where nothing had begun by then."""
    found: dict[date, dict[str, int | None]] = {day: {} for day in days}
    last = max(days)
    # What had begun less what was over: plain comparisons, all in the index of the periods.
    begun = {
        f"begun_{day:%Y%m%d}": Count("valid_from", filter=Q(valid_from__lte=day)) if day < last else Count("*")
        for day in days
    }
    over = {f"over_{day:%Y%m%d}": Count("valid_to", filter=Q(valid_to__lte=day)) for day in days}
    for name, model in STOCKS.items():
        row = model.objects.filter(valid_from__lte=last).aggregate(**begun, **over)
        for day in days:
            number = row[f"begun_{day:%Y%m%d}"]
            found[day][name] = number - row[f"over_{day:%Y%m%d}"] if number else None
    return found
