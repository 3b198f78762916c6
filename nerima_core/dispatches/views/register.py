"""The list view of the register of issued documents (発出簿)."""

from collections.abc import Iterable
from typing import Any

from django.db.models import Q, QuerySet
from django.utils.html import format_html

from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import HAS_LAPSED, ISSUED_STATUSES, Approval, Dispatch, Status
from nerima_core.dispatches.register import cancellation_labels, reused_numbers
from nerima_core.dispatches.templatetags.dispatches import stage_chips
from nerima_core.organization import features, rules
from nerima_core.web.columns import DATE, Column
from nerima_core.web.filters import ChipFilter, SearchFilter, SelectFilter, YearParameter
from nerima_core.web.lists import ListView

_WAITING = "waiting"


def _second_line(words: str) -> str:
    return format_html('<span class="two">{}</span>', words) if words else ""


class DispatchListView(ListView):
    title = "発出簿"
    caption = "発出した書類の一覧。書類の日付の新しい順。"
    queryset = Dispatch.objects.select_related("key", "replaces__key")
    ordering = ["-paper_day", "-pk"]
    columns = [
        Column("書類の日付", "paper_day", DATE),
        Column("文書番号", "shown_number", "nowrap"),
        Column("件名", "title", link="link", is_main=True),
        Column("実施機関", "organ"),
        Column("決裁日", "approved_on", DATE, below=lambda row: _second_line(row.shown_approver)),
        Column("送付日", "sent_on", DATE),
        Column("送付の方法", "get_way_display"),
        Column("状態", "get_status_display", html=lambda row: stage_chips(row.stage, is_short=True)),
        Column("備考", "remarks"),
    ]
    filters = [
        SearchFilter(label="件名、文書番号で検索", fields=("title", "number")),
        YearParameter(field="paper_day"),
        SelectFilter("kind", "種類"),
        SelectFilter("organ", "実施機関", pattern=".{1,130}"),
        ChipFilter("status", choices=[(_WAITING, "決裁の手続中"), *((one, one.label) for one in ISSUED_STATUSES)]),
    ]

    def kind_choices(self) -> list[tuple[str, str]]:
        return [(kind.code, kind.label) for kind in kinds.every() if kind.ways and features.is_on(kind.action)]

    def organ_choices(self) -> list[tuple[str, str]]:
        return list(self.get_queryset().order_by("organ").values_list("organ", "organ").distinct())

    def filter_queryset(self, rows: Any) -> Any:
        if self.values.get("status") != _WAITING:
            rows = rows.filter(status__in=ISSUED_STATUSES, kind__in=[kind.code for kind in kinds.every() if kind.ways])
        return super().filter_queryset(rows)

    def filter_status(self, rows: QuerySet, value: str) -> QuerySet:
        unfinished = Q(approval__in=(Approval.REQUESTED, Approval.RETURNED, Approval.OWED))
        waiting = unfinished | HAS_LAPSED | Q(status=Status.DRAFT, approval=Approval.APPROVED)
        return rows.filter(waiting if value == _WAITING else Q(status=value))

    def present(self, rows: Iterable[Any]) -> list[Any]:
        listed = list(rows)
        marks = cancellation_labels(listed)
        reused = reused_numbers(listed)
        for row in listed:
            may_read = rules.may(self.user, kinds.of(row).read_action)
            row.link = row.get_absolute_url() if may_read else ""
            row.shown_approver = row.approver if may_read else row.approved_by
            is_unapproved = row.status in ISSUED_STATUSES and row.approval and not row.approved_on
            remarks = [
                marks.get(row.pk),
                row.return_note,
                row.replaces and f"{row.replaces.citation}に代わるもの",
                "事後決裁が未了" if is_unapproved else "",
                "文書番号の重複" if row.pk in reused else "",
            ]
            row.remarks = "、".join(filter(None, remarks))
        return listed
