"""The to-do for registering a body's next term of office."""

from datetime import timedelta

from django.db.models import Exists, OuterRef, QuerySet
from django.urls import reverse

from councils.models import (
    Term,
)
from nerima_core.organization.models import Role
from nerima_core.web.tasks import Task, TaskSource, register

_QUARTER = timedelta(days=90)


@register
class EndingTerms(TaskSource):
    """To-dos to register a council's next term of office, from 90 days before its latest term ends to 90 days after.

    After that the to-do is dropped, because the council may have been dissolved.
    """

    code = "ending_terms"
    title = "任期が満了する審議体"
    order = 56
    verb = "つぎの期を登録する"
    button = "登録"
    actions = ("begin_term",)
    roles = [Role.SECRETARIAT]
    counted_in = "member_list"
    name = "{row.body.short_name}の第{row.number}期の満了"
    due = "ends_on"
    related = ["body"]
    is_personal = False

    def rows(self) -> QuerySet:
        following = Term.objects.filter(body=OuterRef("body"), number__gt=OuterRef("number"))
        return Term.objects.filter(~Exists(following), ends_on__range=(self.day - _QUARTER, self.day + _QUARTER))

    def url_of(self, row: Term) -> str:
        return f"{reverse('begin_term')}?body={row.body_id}"

    def task(self, row: Term) -> Task:
        return self.line(row, state=("waiting", "未登録"))
