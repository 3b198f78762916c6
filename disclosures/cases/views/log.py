"""開示等請求の一覧: numbers and days alone; who asks and for what, no list says."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import date
from typing import Any

from django.db.models import Case, CharField, OuterRef, QuerySet, Subquery, Sum, Value, When
from django.urls import reverse
from django.utils.functional import cached_property

from disclosures.cases import narrowing
from disclosures.cases.numbers import read
from disclosures.cases.open_points import WAITS, with_waits
from disclosures.cases.views.number_columns import number_options
from disclosures.deadlines.notice_dates import deadline_runs
from disclosures.deadlines.office_days import OfficeDays
from disclosures.deadlines.terms import STATUTORY_MAXIMUM
from disclosures.kinds import RequestKind
from disclosures.models import DisclosureRequest, Execution, Method, Referral, RequestStatus
from disclosures.models.requests import STATES
from disclosures.statistics.behind import Figure, requests_behind
from disclosures.statistics.columns import decision_columns
from nerima_core.common.expressions import FirstDayOfFiscalYear
from nerima_core.common.paging import ListPage, page_of
from nerima_core.organization import rules
from nerima_core.organization.models import Department
from nerima_core.web.carried_lists import PartlyCarriedListView
from nerima_core.web.columns import Column, ColumnKind, days_left_column, extra_column, field_columns, state_column
from nerima_core.web.filters import LinkFilter, ParameterFilter, SearchFilter, SelectFilter, YearParameter
from nerima_core.web.routes import link_to


class FigureFilter(LinkFilter):
    """The requests that a figure of the 運用状況 counts."""

    def clean(self, text: str, view: Any) -> Figure | None:
        return Figure.read(text)

    def apply(self, rows: Any, value: Figure) -> Any:
        return rows.filter(pk__in=requests_behind(value))


_STATES = dict(STATES) | {"erased": "消去済"}
_STATE = Case(When(erased_on__isnull=False, then=Value("erased")), default="state", output_field=CharField())


def _waits(row: Any) -> str:
    return WAITS.get(row.waits_for, "")


def _basis(row: Any) -> str:
    return STATUTORY_MAXIMUM if row.is_statutory_maximum else ""


def _released_state(row: Any) -> str:
    return str(row.shown_state.label).replace("済", "ずみ")  # released


def _execution_columns() -> list[Column]:
    executions = Execution.objects.standing().filter(case=OuterRef("pk"))
    last = executions.filter(returned_on=None).order_by("-executed_on", "-pk")[:1]
    fees = executions.order_by().values("case").annotate(total=Sum("fee")).values("total")
    return [
        extra_column("開示を実施した日", Subquery(last.values("executed_on")), ColumnKind.DATE),
        extra_column("実施の方法", Subquery(last.values("method")), ColumnKind.CHOICE, choices=dict(Method.choices)),
        extra_column("費用（円）", Subquery(fees), ColumnKind.NUMBER),
    ]


class RequestListView(PartlyCarriedListView):
    """Those received by the 基準日, in the state of that day."""

    template_name = "disclosures/request_list.html"
    title = "開示等請求"
    caption = "開示等請求の一覧。決定の期限の近い順。"
    queryset = DisclosureRequest.objects.all()
    has_as_of = True
    carried_figure = "requests"
    only = ["fiscal_year", "serial", "kind", "received_on", "status", "erased_on", "due_on"]
    create = ("receive_request", "請求を受付")
    filters = [
        SearchFilter(label="番号で検索（例：R6-12）"),
        SelectFilter("status", "状態", narrowing.FILTER_STATES),
        ParameterFilter("kind", "種類", RequestKind.choices),
        YearParameter(),
        SelectFilter("department", "所管課", pattern="[0-9]{1,9}"),
        FigureFilter("figure", describe=lambda figure: figure.words),
    ]

    def get_columns(self) -> list[Column]:
        sees_outcomes = rules.may(self.user, "view_request_outcome")
        return [
            Column("番号", "number", "nowrap", link=link_to("view_disclosurerequest"), **number_options()),
            Column("種類", "get_kind_display", "nowrap"),
            Column("請求のあった日", "received_on", "nowrap"),
            replace(state_column(css="nowrap", expression=_STATE, choices=_STATES), export_value=_released_state),
            Column("未了の事項", _waits, "nowrap", export_label="待っていること", plain=_waits, kind=ColumnKind.TEXT),
            Column("決定の期限", "due_on", "nowrap"),
            days_left_column("残り", self.running_until, self.day, OfficeDays().countdown),
            Column("期限の根拠", _basis, "nowrap", plain=_basis, kind=ColumnKind.TEXT),
            extra_column("年度", FirstDayOfFiscalYear("fiscal_year"), ColumnKind.YEAR),
            *field_columns(DisclosureRequest, "requester_kind", "intake"),
            *([*decision_columns(self.day), *_execution_columns()] if sees_outcomes else []),
        ]

    def running_until(self, row: Any) -> date | None:
        """None once the decision has left, and while a 補正 is open."""
        return row.due_on if row.state == RequestStatus.OPEN or getattr(row, "is_running", False) else None

    def get_rows(self) -> Any:
        rows = self.get_queryset().as_of(self.day).with_state_on(self.day)
        return narrowing.by_urgency(self.filter_queryset(rows))

    def paginate(self, rows: Any) -> ListPage:
        shown = self.with_details(self.queryset.with_state_on(self.day).only(*self.only))
        return page_of(self.request, rows, shown=self.query.sort(narrowing.by_urgency(shown)))

    def with_details(self, rows: Any) -> QuerySet:
        """What a request waits for is known of today alone."""
        rows = rows.with_statutory_maximum()
        if self.day != self.today:
            return rows.annotate(waits_for=Value(""))
        return with_waits(rows).annotate(is_running=Case(When(deadline_runs(), then=True), default=False))

    def is_filtered(self) -> bool:
        return bool(self.values or self.request.GET.get("as_of"))

    def filter_q(self, rows: Any, typed: str) -> Any:
        """What is no number finds no request."""
        number = read(typed)
        return rows.none() if number is None else narrowing.of_number(rows, number)

    def get_empty(self) -> dict[str, str]:
        """A number that was given and is on no request any more says what became of it."""
        typed = self.values.get("q", "")
        number = read(typed)
        if typed and number is None:
            return self._not_a_number()
        if number and all(number) and rules.may(self.user, "view_request_outcome"):
            given = narrowing.of_number(DisclosureRequest.history.all(), number).values("id")
            last = DisclosureRequest.history.filter(id__in=given).order_by("history_id").last()
            if last and (last.history_type == "-" or (last.fiscal_year, last.serial) != number):
                why = "受付を取り消しました" if last.history_type == "-" else f"{last.instance.number}に付け直しました"
                return {"title": "この番号は欠番です。", "why": f"{why}。"}
        return super().get_empty()

    def _not_a_number(self) -> dict[str, str]:
        title = "この欄では、受付番号（例：R6-12）で検索します。"
        if not rules.may(self.user, "find_requests"):
            return {"title": title, "why": "氏名や請求の内容では検索できません。", "url": "?", "action": "条件を解除"}
        why = "請求者の氏名は、「氏名で検索」で探せます。検索したことは記録されます。"
        return {"title": title, "why": why, "url": reverse("find_requests"), "action": "氏名で検索"}

    def filter_status(self, rows: Any, state: str) -> Any:
        return rows.kept_long_enough(self.day) if state == narrowing.KEPT_ENOUGH else rows.filter(state=state)

    def filter_department(self, rows: Any, key: str) -> Any:
        """Whom else the office asked is not told."""
        return rows.filter(DisclosureRequest.owned_by([int(key)])) if key in self.departments else rows.none()

    def filter_year(self, rows: Any, year: str) -> Any:
        return rows.filter(fiscal_year=year)

    def department_choices(self) -> Iterable[tuple[str, str]]:
        return self.departments.items()

    @cached_property
    def departments(self) -> dict[str, str]:
        """所管課 that were asked, as far as this person sees the 照会."""
        referrals = rules.permitted(Referral.objects.standing(), self.user, "view_referral")
        departments = Department.objects.filter(pk__in=referrals.values("department")).order_by("name", "pk")
        return {str(one.pk): one.name for one in departments}
