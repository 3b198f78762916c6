"""Offers the issued annual report (運用状況) as a matter for the council's agenda."""

from datetime import date

from django.db.models import Exists, Q, QuerySet

from councils.agenda.matters import SUGGESTED_FOR, Matter, register
from councils.models import MeetingPaper
from nerima_core.common import fiscal_year
from nerima_core.printing import output, sheets
from nerima_privacy.reports import errata
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.sheets import CODE


@register
class Report(Matter):
    code, page = "annual-report", "annual_report"

    @classmethod
    def rows(cls, day: date) -> QuerySet:
        return AnnualReport.objects.as_of(day).filter(issued_on__gte=day - SUGGESTED_FOR).defer("printed")

    @classmethod
    def is_among(cls, papers: QuerySet[MeetingPaper], day: date) -> Q:
        """Return a filter for the recent annual reports that are already among the meeting `papers`.

        A report stores no PDF, so its paper is recognized by the file name that the application gave it.
        """
        condition = Q()
        for year in range(fiscal_year.of(day - SUGGESTED_FOR) - 1, fiscal_year.of(day)):
            name = cls(AnnualReport(fiscal_year=year)).file_name
            condition |= Q(Exists(papers.filter(file__name=name)), fiscal_year=year)
        return condition

    def pdf(self, day: date) -> bytes:
        content = output.print_one(sheets.get(CODE), self.row, day, allow_missing=True)
        return errata.append_to_pdf(content, self.row, allow_missing=True)
