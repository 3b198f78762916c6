"""廃棄のページ: the lists of the years, what stands on one, its extension, the decision and its record."""

from collections.abc import Collection
from typing import Any

from django.db.models import Count, Exists, F, OuterRef, Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.views.decorators.http import require_GET

from nerima_core.common import fiscal_year
from nerima_core.common.paging import ListPage
from nerima_core.common.templatetags.ui import chip
from nerima_core.notices.models import Job
from nerima_core.organization import rules
from nerima_core.organization.models import Department
from nerima_core.web.columns import DATE, NUMBER, Column, ColumnKind, extra_column
from nerima_core.web.filters import LinkFilter, ParameterFilter, SelectFilter
from nerima_core.web.forms import MoveDueForm, ReasonForm
from nerima_core.web.lists import ListView
from nerima_core.web.paper_approvals import PaperApprovalMixin, sent_approval
from nerima_core.web.service_views import ActionView, ServiceFormView
from nerima_core.web.sheets import sheet_html, sheet_pdf
from registry.disposal import kinds
from registry.disposal.forms import DecideForm, DrawUpForm, ExtendForm
from registry.disposal.models import NOTHING_DESTROYED, Disposal, DisposalItem, DisposalStatus, ItemStatus
from registry.disposal.services import deciding, drawing_up, extending, jobs
from registry.disposal.sheets import CODE
from registry.records.surveys.services.campaigns import DuePassed

AT_ONCE = 5  # more documents are destroyed by a job
_DISPOSALS = Disposal.objects.select_related("department")
_WITH_RESULT = _DISPOSALS.annotate(has_destroyed=Exists(DisposalItem.objects.emptied().filter(disposal=OuterRef("pk"))))
_ACTIONS = ["refresh_disposal", "move_disposal_due", "decide_disposal", "disposal_record"]
_ITEM_STATES = [
    (code, f"{label}・保存終了" if code == ItemStatus.DISPOSED else label)
    for code, label in ItemStatus.choices
    if code != ItemStatus.OUT
]
_ITEM_LOOKS = {"due": ("warn", "clock"), "unfilled": ("err", "alert"), "extended": ("wait", "history")}


def _released(state: str) -> str:
    """A state as exported files have always spelt it."""
    return "廃棄ずみ" if state == DisposalStatus.DECIDED.label else state  # released


def _status_cell(disposal: Any) -> SafeString:
    """Of a row of `_WITH_RESULT`."""
    if disposal.status != DisposalStatus.DECIDED:
        return chip(disposal.get_status_display(), "wait", "clock")
    return (
        chip(disposal.get_status_display(), "ok", "check")
        if disposal.has_destroyed
        else chip(NOTHING_DESTROYED, "", "check")
    )


def _due_cell(row: Any) -> SafeString:
    if row.status != DisposalStatus.DECIDED:
        return format_html("{}件", row.due)
    rest = row.due - row.emptied
    return format_html("{}件{}", row.emptied, f"（ほかに保存終了のみ{rest}件）" if rest else "")


def _item_state_cell(item: DisposalItem) -> SafeString:
    return chip(item.shown_words, *_ITEM_LOOKS.get(item.status, ("", "check")))


class DisposalListView(ListView):
    """The years, with what the user may see of each counted."""

    template_name = "disposal/disposal_list.html"
    title = "廃棄予定一覧"
    caption = "廃棄予定一覧。新しい年度の順。"
    queryset = _WITH_RESULT
    ordering = ["-fiscal_year"]
    columns = [
        Column("年度", "year_label", link=True, order=F("fiscal_year")),
        Column(
            "状態",
            "get_status_display",
            html=_status_cell,
            export_value=lambda row: _released(row.get_status_display()),
        ),
        Column("作成日", "drawn_up_on", DATE),
        Column(
            "廃棄した日", lambda row: row.decided_on if row.has_destroyed else None, DATE, export_value="decided_on"
        ),
        Column("廃棄", lambda row: f"{row.due}件", NUMBER, plain="due", html=_due_cell),
        Column("延長", lambda row: f"{row.extended}件", NUMBER, plain="extended"),
        Column("保存年限が未記入", lambda row: f"{row.unfilled}件", NUMBER, plain="unfilled"),
    ]

    def filter_queryset(self, rows: Any) -> Any:
        seen = rules.permitted(DisposalItem.objects.all(), self.user, "view_disposalitem")
        return rows.annotate(
            due=_count(seen, ItemStatus.DUE, ItemStatus.DISPOSED),
            emptied=_count(seen.emptied(), ItemStatus.DISPOSED),
            extended=_count(seen, ItemStatus.EXTENDED),
            unfilled=_count(seen, ItemStatus.UNFILLED),
        )

    def page_context(self, page: ListPage) -> dict[str, Any]:
        year = fiscal_year.of(self.today)
        may = rules.may(self.user, "draw_up_disposal") and not self.get_queryset().filter(fiscal_year=year).exists()
        return {"year": fiscal_year.label(year), "may_draw_up": may}


def _count(seen: QuerySet, *states: str) -> Count:
    return Count("items", filter=Q(items__in=seen.values("pk"), items__status__in=states))


class ViewDisposalView(ListView):
    """The list of a year: the documents of the user's departments, of the office those of all."""

    template_name = "disposal/disposal.html"
    caption = "{view.title}。所管課、種類、完結した日の順。"
    filters = [
        LinkFilter("department", queryset=Department.objects.all(), describe="所管課：{}".format),
        SelectFilter("kind", "種類"),
        ParameterFilter("status", "状態", _ITEM_STATES),
    ]
    clearable = False
    readable: Collection[int] = ()

    def get_queryset(self) -> Any:
        items = self.disposal.items.standing().select_related("department__parent")
        return rules.permitted(items, self.user, "view_disposalitem")

    @cached_property
    def disposal(self) -> Disposal:
        return self.find(_WITH_RESULT)

    @property
    def title(self) -> str:
        return str(self.disposal)

    def kind_choices(self) -> list[tuple[str, str]]:
        return [(kind.code, kind.label) for kind in kinds.all_kinds()]

    def get_columns(self) -> list[Column]:
        return [
            Column("件名", "title", link=lambda row: row.pk in self.readable and row.document_url),
            Column("文書番号", "number"),
            Column("種類", "kind_label", "nowrap"),
            Column("所管課", "department.full_name"),
            Column("完結した日", "finished_on", DATE),
            Column("保存年限", "years_words", DATE),
            Column("状態", "state_words", html=_item_state_cell, export_value=lambda row: _released(row.state_words)),
            Column("延長の理由", "reason"),
            extra_column("所管課が確認した日", "confirmed_on", ColumnKind.DATE),
        ]

    def page_context(self, page: ListPage) -> dict[str, Any]:
        self.readable = _readable(self.request, page.rows)
        unconfirmed = self.get_queryset().unconfirmed().first_of_each_part()
        return {
            "disposal": self.disposal,
            "status": _status_cell(self.disposal),
            "may": rules.allowed(self.user, _ACTIONS, self.disposal),
            "unconfirmed": unconfirmed,
            "spared": rules.permitted(self.disposal.items.spared(), self.user, "view_disposalitem"),
            "confirmable": rules.permitted(unconfirmed, self.user, "confirm_disposal").values_list("pk", flat=True),
            "extendable": _extendable(self.request, self.disposal, page.rows),
        }


def _extendable(request: HttpRequest, disposal: Disposal, rows: list[DisposalItem]) -> set[int]:
    if disposal.status != DisposalStatus.OPEN:
        return set()
    shown = DisposalItem.objects.filter(pk__in=[row.pk for row in rows])
    return set(rules.permitted(shown, request.user, "extend_retention").values_list("pk", flat=True))


def _readable(request: HttpRequest, rows: list[DisposalItem]) -> set[int]:
    """Those whose documents the person may open."""
    readable = Q()
    for kind in kinds.all_kinds():
        documents = rules.permitted(kind.model._default_manager.all(), request.user, kind.page)
        readable |= Q(kind=kind.code, document__in=documents.order_by().values("pk"))
    shown = DisposalItem.objects.filter(readable, pk__in=[row.pk for row in rows])
    return set(shown.values_list("pk", flat=True))


class DrawUpDisposalView(ServiceFormView):
    form_class = DrawUpForm
    service = drawing_up.draw_up_disposal
    heading, submit_label, success_message = "廃棄予定一覧の作成", "作成", ""
    explanation = "保存年限が経過した文書を一覧にして、所管課に確認を依頼します。この操作では、何も廃棄しません。"
    error_fields = {DuePassed: "due_on"}
    list_page = ("廃棄予定一覧", "disposal_list")


class MoveDueView(ServiceFormView):
    queryset = _DISPOSALS
    form_class = MoveDueForm
    service = drawing_up.move_disposal_due
    heading = "確認期限の変更"
    error_fields = {DuePassed: "due_on"}
    list_page = ("廃棄予定一覧", "disposal_list")


class RefreshDisposalView(ActionView):
    queryset = _DISPOSALS
    service = drawing_up.refresh_disposal
    success_message = "一覧を更新しました。"


class ItemFormView(ServiceFormView):
    template_name = "disposal/extend.html"
    queryset = DisposalItem.objects.select_related("disposal", "department__parent")
    context_object_name = "item"
    list_page = ("廃棄予定一覧", "disposal_list")

    @property
    def subject(self) -> Any:
        return self.object.disposal

    def get_back_url(self) -> str:
        return self.object.get_absolute_url()


class ExtendRetentionView(ItemFormView):
    form_class = ExtendForm
    service = extending.extend_retention
    heading = "保存の延長"
    submit_label = "延長"

    def get_initial(self) -> dict[str, Any]:
        return {"reason": self.object.reason}


class TakeBackRetentionView(ItemFormView):
    form_class = ReasonForm
    service = extending.take_back_retention
    heading = "延長の取消し"
    submit_label = "延長の取消し"


class ConfirmDisposalView(ItemFormView):
    """The item stands for its department's whole part."""

    service = deciding.confirm_disposal
    template_name = "disposal/confirm.html"
    heading, submit_label = "廃棄予定の文書の確認", "廃棄してよいことを確認"
    success_message = "{result}件の文書の廃棄を確認しました。"

    def perform(self, form: Any) -> Any:
        return self.call_service(seen=self.request.POST.get("seen", ""))

    def page_context(self, form: Any) -> dict[str, Any]:
        part = deciding.part_of(self.object)
        return {"part": part, "seen": deciding.seal_of(part)}


class DecideDisposalView(PaperApprovalMixin, ServiceFormView):
    form_class = DecideForm
    service = deciding.decide_disposal
    heading = "廃棄の決定"
    template_name = "disposal/decide_disposal.html"
    queryset = _DISPOSALS
    context_object_name = "disposal"
    list_page = ("廃棄予定一覧", "disposal_list")

    def get_success_message(self, result: Disposal | Job) -> str:
        if isinstance(result, Job):
            return "廃棄を決定しました。文書は、これから一括処理で廃棄します。"
        return result.outcome

    def get_next_url(self, result: Disposal | Job) -> str:
        if isinstance(result, Job):
            return reverse("view_job", args=[result.pk])
        return result.get_absolute_url()

    def perform(self, form: DecideForm) -> Disposal | Job:
        seen = self.request.POST.get("seen", "")
        if self.object.items.due().count() > AT_ONCE:
            on_paper = sent_approval(self.request)
            return jobs.start_disposal(self.object, seen=seen, on=self.today, actor=self.user, on_paper=on_paper)
        return self.call_service(seen=seen)

    def page_context(self, form: Any) -> dict[str, Any]:
        """How many of what, and what stays."""
        items = self.object.items
        due, unconfirmed, due_on = list(items.due()), self.object.unconfirmed_departments(), self.object.due_on
        counts = [(kind.label, sum(item.kind == kind.code for item in due)) for kind in kinds.all_kinds()]
        return {
            "total": len(due),
            "unconfirmed": unconfirmed,
            "is_awaited": unconfirmed and due_on and self.today <= due_on,
            "seen": deciding.seal_of(due),  # of what this page says, also when it refuses what an earlier one said
            "counts": [(label, count) for label, count in counts if count],
            "extended": items.filter(status=ItemStatus.EXTENDED).count(),
            "unfilled": items.filter(status=ItemStatus.UNFILLED).count(),
        }


@require_GET
def disposal_record(request: HttpRequest, pk: int) -> HttpResponse:
    """廃棄の記録: the sheet as it prints."""
    disposal = rules.find(_DISPOSALS, request.user, "disposal_record", pk=pk)
    fragment = sheet_html(CODE, disposal)
    return render(request, "disposal/disposal_record.html", {"disposal": disposal, "fragment": fragment})


@require_GET
def print_disposal(request: HttpRequest, pk: int) -> HttpResponse:
    """廃棄の記録の印刷."""
    disposal = rules.find(_DISPOSALS, request.user, "print_disposal", pk=pk)
    return sheet_pdf(request, CODE, disposal, f"disposal-{disposal.fiscal_year}")
