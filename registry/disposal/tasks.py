"""The home page's tasks for the yearly disposal (廃棄) of expired documents."""

from django.db.models import Exists, Q, QuerySet
from django.db.models.functions import Coalesce
from django.urls import reverse

from nerima_core.common import fiscal_year
from nerima_core.organization.charge_holders import SECTION_STAFF
from nerima_core.organization.models import Ward
from nerima_core.web.tasks import Calendar, Priority, Task, TaskSource, register
from nerima_core.web.tasks.start_dates import latest
from registry.disposal.models import Disposal, DisposalItem, DisposalStatus, KindRetention

_CALENDAR = Calendar("disposal", "廃棄予定の文書の確認", 150)
_UNCONFIRMED = Q(pk__in=DisposalItem.objects.unconfirmed().values("disposal"))


@register
class ListToDrawUp(TaskSource):
    """The task of drawing up this fiscal year's disposal list.

    It appears every year once disposal is in use, because only drawing up the list shows whether anything has expired.
    """

    code, title, order = "disposal_to_draw_up", "廃棄予定一覧の作成", 160
    verb, button, assumed_days = "廃棄予定一覧を作成する", "作成", 90
    actions, counted_in = ("draw_up_disposal",), "disposal_list"
    is_personal = False

    def rows(self) -> QuerySet:
        year = fiscal_year.of(self.day)
        in_use = Q(Exists(Disposal.objects.all())) | Q(Exists(KindRetention.objects.all()))
        in_use |= Q(started_on__lt=fiscal_year.first_day(year))
        return Ward.objects.filter(in_use, ~Exists(Disposal.objects.filter(fiscal_year=year)))

    def task(self, row: Ward) -> Task:
        year = fiscal_year.of(self.day)
        since = latest(fiscal_year.first_day(year), row.started_on)
        key = f"{self.code}:{year}"
        title = f"{fiscal_year.label(year)}の廃棄予定一覧"
        return Task(title, reverse("draw_up_disposal"), state=("waiting", "未作成"), since=since, key=key, case=key)


@register
class PartsToConfirm(TaskSource):
    """The task of confirming the expired documents listed for destruction: one per department and list."""

    code, title, order = "disposal_parts", "廃棄予定の文書の確認", 161
    verb = "廃棄予定の文書を確認する"
    button = "文書を確認"
    form = "confirm_disposal"
    actions, roles, counted_in = ("confirm_disposal",), SECTION_STAFF, "disposal_list"
    name = "{row.disposal}"
    detail = "{row.department.name}"
    due, calendar, related = "disposal__due_on", _CALENDAR, ["disposal", "department__parent"]
    queryset = DisposalItem.objects.unconfirmed().first_of_each_part()
    is_personal = False

    def own_rows(self) -> QuerySet:
        """Return only the items of the user's own departments.

        The office may confirm for others, but that is not its task.
        """
        return super().own_rows().filter(DisposalItem.owned_by(self.user.department_ids_today))

    def task(self, row: DisposalItem) -> Task:
        return self.line(row, state=("waiting", "未確認"))


@register
class ListsUnderWay(TaskSource):
    code, title, order = "disposals_under_way", "所管課が確認中の廃棄予定一覧", 162
    late_verb = "廃棄予定の文書の確認を督促する"
    late_button = "状況を確認"
    actions, counted_in = ("move_disposal_due", "decide_disposal"), None
    detail = "未確認の課があります。"
    due = "due_on"
    queryset = Disposal.objects.filter(_UNCONFIRMED).exclude(due_on=None)
    is_personal = False

    def task(self, row: Disposal) -> Task:
        return self.line(row, state=("waiting", row.get_status_display()))


@register
class ListsWithoutDue(TaskSource):
    """The task of setting a confirmation deadline on a disposal list that has none.

    Releases before 0.5.0 drew up such lists. If a department never answers, the task to decide them never appears.
    """

    code, title, order = "disposals_without_due", "確認期限のない廃棄予定一覧", 162
    verb, button, form = "所管課の確認期限を設定する", "設定", "move_disposal_due"
    actions, counted_in, announces_arrival = ("move_disposal_due",), "disposal_list", False
    queryset = Disposal.objects.filter(_UNCONFIRMED, due_on=None)
    is_personal = False

    def task(self, row: Disposal) -> Task:
        return self.line(row, state=("waiting", "期限なし"))


@register
class ListsToDecide(TaskSource):
    code, title, order = "disposals_to_decide", "廃棄の決定", 163
    priority = Priority.REVIEW
    verb, button, form = "廃棄を決定する", "決定", "decide_disposal"
    actions, counted_in = ("decide_disposal",), "disposal_list"
    arose = Coalesce("due_on", "drawn_up_on")
    is_personal = False

    def rows(self) -> QuerySet:
        rows = Disposal.objects.filter(status=DisposalStatus.OPEN, pk__in=DisposalItem.objects.due().values("disposal"))
        return rows.filter(~_UNCONFIRMED | Q(due_on__lt=self.day))

    def task(self, row: Disposal) -> Task:
        return self.line(row, state=("awaiting_head", "決定待ち"))
