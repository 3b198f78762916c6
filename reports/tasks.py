"""What waits of the correspondence with the Commission."""

from django.db.models import F
from django.urls import reverse_lazy

from reports.models import CommissionMatter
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
