"""The issued 運用状況 is offered to the council's agenda."""

from datetime import date

from django.db.models import QuerySet

from councils.agenda.matters import OFFERED, Matter, register
from printing import output, sheets
from reports.models import AnnualReport
from reports.sheets import CODE


@register
class Report(Matter):
    code, page = "annual-report", "annual_report"

    @classmethod
    def rows(cls, day: date) -> QuerySet:
        return AnnualReport.objects.as_of(day).filter(issued_on__gte=day - OFFERED).defer("printed")

    def pdf(self, day: date) -> bytes:
        return output.print_one(sheets.get(CODE), self.row, day, allow_missing=True)
