"""What waits of the correspondence with the Commission."""

from django.db.models import F
from django.urls import reverse_lazy

from reports.models import CommissionMatter, VisitFinding
from web.tasks import Calendar, Place, Task, TaskSource, register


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
