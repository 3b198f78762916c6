"""What waits of records in force: the end of their period, and an outsourcing's yearly inspection."""

from collections.abc import Iterator
from datetime import date, timedelta
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse, reverse_lazy

from common.wareki import format_date
from organization import rules
from organization.models import Role
from records.inspections import Inspection, next_inspections
from records.kinds import KINDS, RecordKind
from records.models import OutsourcingVersion
from records.services.endings import ending, reminder_days
from web.tasks import Calendar, Due, Place, Task, TaskSource, department_names, register

AHEAD = 366  # days for which the calendar has the ends of periods


class Endings(TaskSource):
    """Records whose period ends soon. A department answers each of its own, and no list has them all."""

    kind: RecordKind
    code, order = "ending", 150
    actions, roles, except_roles = ("answer_ending", "correct_record"), [Role.CLERK], [Role.OFFICE]
    day_label, button = "期限まで", "回答"
    calendar: Calendar | None = Calendar("endings", "期間が満了する記録票", 140, actions)
    related, ordering = ["proposal__department__parent"], ["valid_to", "pk"]
    limit: int | None = None

    @property
    def title(self) -> str:  # type: ignore[override]
        return f"期間が満了する記録票（{self._within()}日以内）"

    def _within(self) -> int:
        return self.shared("reminder_days", lambda: max(reminder_days(self.day)))

    def probe(self) -> QuerySet:
        last = self.day + timedelta(days=self._within() + 1)
        return self.kind.model.objects.filter(valid_to__gt=self.day, valid_to__lte=last)

    def rows(self) -> QuerySet:
        return ending(self.kind, self.day, self._within())

    def read(self, rows: QuerySet) -> QuerySet:
        return super().read(rows.defer("purpose", *self.kind.long_texts))

    def day_of(self, row: Any) -> date | None:
        return row.last_day

    def task(self, row: Any) -> Task:
        asks = rules.may(self.user, "answer_ending")
        question, department = "事業は継続しますか　" if asks else "", row.proposal.department.full_name
        return self.line(
            row,
            title=row.activity_name,
            detail=f"{self.kind.short}　{format_date(row.last_day)}まで　{question}{department}",
            state=row.status,
            state_words=row.get_status_display(),
            step_url=reverse("answer_ending", args=[self.kind, row.pk]) if asks else "",
        )

    def calendar_items(self) -> Any:
        return self.read(self.permitted(ending(self.kind, self.day, AHEAD), self.actions))

    def dates(self, row: Any) -> Iterator[Due]:
        return self.entry(row, title=f"{self.kind.short}：{row}", departments=department_names(row.proposal))


class WatchedEndings(Endings):
    """The office sees those of all departments, and only watches them."""

    code, roles, except_roles, counted_in = "watched_ending", [Role.OFFICE], [], None
    place, limit, calendar = Place.FOLDED, 10, None


for _kind in KINDS.values():
    register(Endings, kind=_kind, counted_in=_kind.list_page)
    register(WatchedEndings, kind=_kind)


@register
class Inspections(TaskSource):
    """In the calendar from the start, and a task once it is overdue."""

    code, title, order = "inspections", "実地検査の期限を過ぎた外部委託", 120
    actions = ("add_supervision",)
    counted_in, list_url = "inspection_list", reverse_lazy("inspection_list")
    due, day_label, button = "due_on", "期限", "記録"
    calendar = Calendar("inspections", "委託先の実地検査", 130)
    is_computed, memo = True, code

    def rows(self) -> QuerySet:
        return OutsourcingVersion.objects.all()

    def read(self, rows: QuerySet) -> list[Inspection]:
        return next_inspections(rows, self.day)

    def key(self, item: Inspection) -> int:
        return item.record

    def is_pressing(self, item: Inspection) -> bool:
        return item.due_on < self.day

    def task(self, row: Inspection) -> Task:
        return self.line(
            row,
            title=row.title,
            url=row.url,
            detail=f"{row.department}　{row.partner}",
            state="returned",
            state_words="期限超過",
            step_url=row.add_url,
        )

    def dates(self, row: Inspection) -> Iterator[Due]:
        title = f"実地検査：{row.title}（{row.partner}）"
        return self.entry(row, title=title, url=row.url, departments=[row.department])
