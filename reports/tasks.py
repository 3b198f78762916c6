"""What waits of the correspondence with the Commission."""

from collections.abc import Iterator

from django.db.models import F, QuerySet
from django.urls import reverse_lazy

from reports.models import CommissionMatter
from web.tasks import Calendar, Due, Place, Task, TaskSource, register


@register
class MattersToAnswer(TaskSource):
    code, title, order = "matters", "個人情報保護委員会への回答", 30
    actions = ("answer_matter",)
    counted_in, list_url = "matter_list", reverse_lazy("matter_list")
    due, day_label, button, place = "due_on", "期限", "回答", Place.CLOCK
    calendar = Calendar("matters", title, 30)
    ordering = [F("due_on").asc(nulls_last=True), "-received_on", "-pk"]

    def rows(self) -> QuerySet:
        return CommissionMatter.objects.waiting()

    def task(self, row: CommissionMatter) -> Task:
        return self.line(row, title=row.subject, detail=row.get_kind_display())

    def dates(self, row: CommissionMatter) -> Iterator[Due]:
        return self.entry(row, title=row.subject)
