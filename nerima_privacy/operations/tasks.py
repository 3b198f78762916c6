"""Home page tasks about operational problems, and about master data that the office must review after an upgrade."""

from django.db.models import Q, QuerySet
from django.urls import reverse, reverse_lazy
from django.utils import timezone

from incidents.models import IncidentKind
from nerima_core.administration.master_data.registry import all_masters
from nerima_core.organization.models import Role, User
from nerima_core.web.tasks import Priority, Task, TaskSource, register
from nerima_privacy.operations.health import notifications
from nerima_privacy.operations.health.problems import Problem, problems
from oversight.audits.models import AuditItem
from oversight.audits.standard_items import standard_items


@register
class Problems(TaskSource):
    """The task source for current operational problems, except those that are expected (`is_expected`).

    They are not database rows, so `read` computes them.
    """

    code, title, order = "problems", "稼働状況", 5
    verb = "稼働上の問題に対処する"
    button = "確認"
    assumed_days = 0
    actions, roles = ("system_state",), notifications.ROLES
    counted_in, list_url = "system_state", reverse_lazy("system_state")
    is_computed = is_live = True
    queryset, has_rows = User.objects.none(), False

    def read(self, rows: QuerySet) -> list[Problem]:
        return [problem for problem in problems(timezone.now()) if not problem.is_expected]

    def task(self, row: Problem) -> Task:
        key = f"{self.code}:{row.code}"
        detail = row.remedy
        if row.code == "backup":  # its remedy is a shell command
            detail = "サーバーの担当者に依頼してください。手順は「稼働状況」にあります。"
        return Task(row.fact.removesuffix("。"), notifications.url_of(row), detail, ("found", row.state), key=key)


class MastersToReview(TaskSource):
    """Supplies home page tasks to review master data that an upgrade could not correct automatically. A base class."""

    title, order = "見直しが必要なマスタ", 206
    verb, button, announces_arrival = "マスタの内容を見直す", "編集", False
    actions, roles, counted_in = ("edit_reference",), [Role.OFFICE], "master_list"
    master: str
    is_personal = False

    def is_on(self) -> bool:
        return all_masters()[self.master].is_on

    def rows(self) -> QuerySet:
        return super().rows().exclude(valid_to__lte=self.day)

    def task(self, row: IncidentKind | AuditItem) -> Task:
        url = reverse("edit_master", args=[self.master, row.pk])
        return Task(self.name.format(row=row), url, self.detail, ("waiting", "要確認"))


@register
class AttackKinds(MastersToReview):
    code, master, name = "attack_kinds", "incident-kinds", "事故の種別「{row.name}」"
    priority = Priority.HOUSEKEEPING
    detail = "「不正アクセス等」に設定するまで、運用状況の表6に数えます。該当しないときは、名称を改めます。"
    queryset = IncidentKind.objects.filter(
        Q(name__contains="不正アクセス") | Q(name__contains="ランサム"), is_attack=False
    )


@register
class ItemsWithoutRegister(MastersToReview):
    """Supplies home page tasks for standard audit checklist items that name no register to be pre-checked against.

    The office edited these before their register existed, so the upgrade skipped them (`audits.services.items`).
    """

    code, master, name = "items_without_register", "audit-items", "監査項目{row.mark}"
    priority = Priority.HOUSEKEEPING
    detail = "「事前点検の台帳」を選択するまで、この項目は事前点検の対象になりません。"
    queryset = AuditItem.objects.exclude(pk__in=AuditItem.history.exclude(register="").values("id"))

    def rows(self) -> QuerySet:
        texts = [item["text"] for item in standard_items() if item["register"]]
        return super().rows().filter(pk__in=AuditItem.history.filter(text__in=texts).values("id"))
