"""What waits of the correspondence with the Commission, and of a published 正誤表."""

from django.db.models import F, QuerySet
from django.urls import reverse_lazy

from history.memo import CONSTANT_TABLES
from reports import errata
from reports.corrections import corrections
from reports.models import AnnualReport, CommissionMatter, Erratum, PresumedCompletion, VisitFinding
from web.tasks import Calendar, Place, Task, TaskSource, register

CONSTANT_TABLES.add(PresumedCompletion._meta.db_table)  # or every dashboard would count an erratum's year again


@register
class MattersToAnswer(TaskSource):
    code, title, order = "matters", "個人情報保護委員会への回答", 30
    actions = ("answer_matter",)
    counted_in, list_url = "matter_list", reverse_lazy("matter_list")
    name, due, day_label, button, place = "{row.subject}", "due_on", "期限", "回答", Place.CLOCK
    calendar = Calendar("matters", title, 30)
    ordering = [F("due_on").asc(nulls_last=True), "-received_on", "-pk"]
    queryset = CommissionMatter.objects.waiting()

    def task(self, row: CommissionMatter) -> Task:
        return self.line(row, detail=row.get_kind_display())


@register
class VisitFindings(TaskSource):
    code, title, order = "visit_findings", "個人情報保護委員会の指摘事項", 109
    actions = ("improve_visit_finding",)
    counted_in, list_url = "finding_list", reverse_lazy("visit_finding_list")
    detail, due, day_label, button = "{row.place}{late}", "due_on", "改善の期限", "確認"
    calendar = Calendar("visit_findings", title, 101)
    related = ["department__parent"]
    queryset = VisitFinding.objects.filter(is_removed=False, improved_on=None)


@register
class OutdatedErrata(TaskSource):
    """Settled by withdrawing the line, or by publishing the present figure in its place."""

    code, title, order = "errata", "現在の記録と異なる正誤表", 124
    actions, counted_in, button = ("withdraw_errata",), "annual_report", "確認"
    is_computed, memo = True, code
    name, detail = "{row.report}の正誤表", "「{row.place}」が、現在の記録と異なります。"
    due, day_label, counts_down = "published_on", "掲載日", False
    queryset = Erratum.objects.filter(is_computed=True, withdrawn_on=None)

    def read(self, rows: QuerySet) -> list[Erratum]:
        reports = AnnualReport.objects.filter(pk__in=rows.values("report"))
        return [row for one in reports for row in errata.outdated(corrections(one), errata.standing(one))[:1]]

    def task(self, row: Erratum) -> Task:
        return self.line(row, state=("submitted", "公表中"))
