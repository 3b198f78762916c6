"""Home page to-dos: access changes, missing accounts, layouts to adopt, and released files with hidden content."""

from datetime import date

from django.db.models import QuerySet
from django.urls import reverse, reverse_lazy
from django.utils.text import Truncator

from nerima_core.administration.account_tasks import MissingAccounts
from nerima_core.administration.layouts.versions import listed
from nerima_core.files.models import ExposureReview
from nerima_core.organization.models import AccessChange, Role
from nerima_core.printing.models import SheetLayout
from nerima_core.web.tasks import Priority, Task, TaskSource, register
from nerima_core.web.tasks.start_dates import first_written, last_written, local_day


@register
class AccessChanges(TaskSource):
    code, title, order = "access_changes", "権限の変更", 140
    priority = Priority.REVIEW
    verb = "権限の変更を承認する"
    button = "承認"
    assumed_days = 3
    actions, except_roles = ("approve_access_change",), [Role.AUDITOR]
    counted_in, list_url = "access_change_list", reverse_lazy("access_change_list")
    detail = "{row.actor_label}　{row.reason}"
    related, ordering = ["user", "actor"], AccessChange._meta.ordering or ()
    queryset = AccessChange.objects.all()

    def url_of(self, row: AccessChange) -> str:
        return f"{self.list_url}#{row.pk}"  # the reminders that were sent are recorded under this URL

    def task(self, row: AccessChange) -> Task:
        return self.line(row, state=("submitted", row.get_status_display()))


@register
class LayoutsToAdopt(TaskSource):
    """A single to-do for all layouts that the office has not adopted yet. Until then, they print their default text."""

    code, title, order = "default_layouts", "初期値のままの様式", 205
    priority = Priority.HOUSEKEEPING
    verb = "様式の文言を確認して採用する"
    button = "文言を確認"
    assumed_days = 90
    actions, roles, counted_in = ("adopt_layout",), [Role.OFFICE], "layout_list"
    is_computed, announces_arrival = True, False
    queryset = SheetLayout.objects.filter(adopted_on=None)
    is_personal = False

    def own_rows(self) -> QuerySet:
        return self.rows()

    def read(self, rows: QuerySet) -> list[tuple[int, date | None]]:
        layouts = listed(self.day, SheetLayout.objects.annotate(stored_at=first_written(SheetLayout)))
        defaults = [layout for layout in layouts if not layout.adopted_on and self.day < (layout.valid_to or date.max)]
        if not defaults:
            return []
        stored = filter(None, (vars(layout)["stored_at"] for layout in defaults))
        return [(len(defaults), local_day(min(stored, default=None)))]

    def task(self, row: tuple[int, date | None]) -> Task:
        count, since = row
        url = reverse("layout_list", query={"state": "default"})
        detail = "採用するまでは、初期値の文言で印刷します。"
        return Task(f"{self.title}（{count:,}件）", url, detail, ("waiting", "未採用"), since=since)


register(MissingAccounts)


@register
class ExposuresToReview(TaskSource):
    code = "exposures"
    title = "非表示の内容を含む配布・公表済みのファイル"
    order = 9
    verb = "漏えいに当たるか確認する"
    button = "確認"
    assumed_days = 0
    is_urgent = True
    actions = ("review_exposures",)
    counted_in = "incident_list"
    queryset = ExposureReview.objects.filter(is_open=True)
    arose = last_written(ExposureReview)
    is_personal = False

    def task(self, row: ExposureReview) -> Task:
        titles = dict.fromkeys(exposure["title"] for exposure in row.exposures)
        detail = Truncator("、".join(titles)).chars(120)
        return Task(
            f"{self.title}（{len(row.exposures):,}件）", reverse("review_exposures"), detail, ("waiting", "未確認")
        )
