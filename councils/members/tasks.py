"""The task of registering a body's next term."""

from datetime import timedelta

from django.db.models import Exists, OuterRef, QuerySet
from django.urls import reverse

from councils.models import (
    Term,
)
from organization.models import Role
from web.tasks import Task, TaskSource, register

_QUARTER = timedelta(days=90)


@register
class EndingTerms(TaskSource):
    """Around its last day only: a body may also have come to its end."""

    code, title, order = "ending_terms", "任期が満了する審議体", 56
    verb, button = "つぎの期を登録する", "登録"
    actions, roles, counted_in = ("begin_term",), [Role.SECRETARIAT], "member_list"
    name, due, related = "{row.body.short_name}の第{row.number}期の満了", "ends_on", ["body"]

    def rows(self) -> QuerySet:
        following = Term.objects.filter(body=OuterRef("body"), number__gt=OuterRef("number"))
        return Term.objects.filter(~Exists(following), ends_on__range=(self.day - _QUARTER, self.day + _QUARTER))

    def url_of(self, row: Term) -> str:
        return f"{reverse('begin_term')}?body={row.body_id}"

    def task(self, row: Term) -> Task:
        return self.line(row, state=("waiting", "未登録"))
