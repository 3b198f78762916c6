"""一覧: proposals, and the records in force on a day."""

from datetime import date
from functools import lru_cache
from typing import Any

from django.db.models import Case, CharField, Exists, F, Func, OuterRef, Q, QuerySet, Value, When
from django.http import HttpRequest
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html
from django.utils.safestring import SafeString

from nerima_core.common.paging import ListPage, page_of
from nerima_core.exchange.states import by_number
from nerima_core.organization import rules
from nerima_core.organization.department_names import full_name_of
from nerima_core.search.queries import matches
from nerima_core.web.columns import Column, ColumnKind, extra_column, state_column, text_list_column
from nerima_core.web.filters import OWN, ChipFilter, SearchFilter, SelectFilter
from nerima_core.web.lists import ListView
from nerima_core.web.routes import link_to
from registry.activities.custom_fields.lists import with_custom_columns
from registry.filing.scheduled_lists import COMING, RegisterListView
from registry.records.contracts.views.expiry_column import expiry_column
from registry.records.contracts.views.supervision_columns import supervision_columns
from registry.records.models import Proposal, RecordVersion
from registry.records.models.proposals import PROPOSAL_OWNER
from registry.records.models.renewals import RenewalChoice, RenewalLine
from registry.records.proposals.late_filings import MARK, was_filed_late
from registry.records.proposals.sheet_counts import with_sheet_counts
from registry.records.register import narrowing
from registry.records.register.current_names import with_current_names
from registry.records.register.flows import with_sides
from registry.records.register.hits import PROPOSAL
from registry.records.register.responsible_departments import holder_on, with_holders
from registry.records.register.views import record_columns
from registry.records.search import VERSIONS, title_of
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, RecordKind
from registry.records.sheets.registration import BATCHES
from registry.records.states import Status

_STATE = Case(
    When(Q(status=Status.DRAFT) & ~Q(return_reason=""), then=Value("returned")),
    default="status",
    output_field=CharField(),
)


def _numbers_of_sheets(proposal: Any) -> list[str]:
    counts = [(kind.short, getattr(proposal, f"{kind.identity}_count")) for kind in KINDS.values()]
    return [f"{words} {number}枚" for words, number in counts if number]


def _owner_cell(proposal: Proposal) -> SafeString:
    if proposal.transferred_to_id is None:
        return format_html("{}", proposal.department.full_name)
    filer = proposal.department.full_name
    return format_html('{}<span class="two">移管前：{}</span>', proposal.owner.full_name, filer)


class ProposalListView(ListView):
    title = "案件"
    caption = "案件の一覧。新しい順。"
    queryset = Proposal.objects.select_related("department__parent", "transferred_to__parent")
    ordering = ["-pk"]
    columns = [
        Column("件名", "title", link=link_to("view_proposal")),
        Column(
            "所管課",
            "owner.full_name",
            html=_owner_cell,
            expression=full_name_of(PROPOSAL_OWNER),
            kind=ColumnKind.CHOICE,
        ),
        text_list_column("記録票", _numbers_of_sheets, kind=ColumnKind.TEXT),
        Column("提出日", "form_date", "num"),
        state_column(expression=_STATE, choices=dict(Status.choices) | {"returned": "差戻し"}),
        record_columns.notes_column(lambda proposal: [MARK] if proposal.is_late else []),
        extra_column("提出年度", "form_date", ColumnKind.YEAR),
    ]
    filters = [SearchFilter(label="件名、所管課、資料の本文で検索"), ChipFilter("status", choices=Status.choices)]
    create = ("create_proposal", "案件を作成")

    def get_queryset(self) -> QuerySet:
        return with_sheet_counts(super().get_queryset()).annotate(is_late=was_filed_late())

    def filter_q(self, rows: QuerySet, text: str) -> QuerySet:
        return rows.filter(matches(PROPOSAL, text, identity="pk", registered=Q(pk__in=[])))


def _with_details(rows: QuerySet, kind: RecordKind, day: date, today: date) -> QuerySet:
    return with_current_names(with_holders(rows, day), kind, today).annotate(filed_on=F("proposal__form_date"))


@lru_cache(maxsize=16)  # building its subqueries takes longer than running them
def _detailed_rows(code: str, day: date, today: date) -> QuerySet:
    """Return all records of a kind with what the list shows of them. Callers must evaluate only a copy."""
    kind = KINDS[code]
    return _with_details(kind.model.objects.select_related("activity"), kind, day, today)


@lru_cache(maxsize=16)
def _coming_rows(code: str, day: date) -> QuerySet:
    """Return the records of a kind that begin after `day`. Callers must evaluate only a copy."""
    rows = narrowing.standing(KINDS[code], COMING, day).select_related("activity")
    if code == LINKAGE.code:  # it is renewed only with its contract
        renewals = RenewalLine.objects.filter(proposal=OuterRef("proposal"), choice=RenewalChoice.RENEW)
        rows = rows.annotate(is_renewal=Exists(renewals))
    return with_holders(rows, day)


class RecordListView(RegisterListView):
    """電算結合・目的外利用・外部委託・外部提供: the records of the URL's kind in force on a day, or over by then."""

    template_name = "records/record_list.html"
    caption = "{view.title}の一覧（{view.shown}）、基準日 {day}、業務登録番号の順。"
    ordering = [by_number("activity__number"), "pk"]
    has_as_of = True
    print_route = "print_records"
    start = ("find_procedures", "記録票を作成")

    def setup(self, request: HttpRequest, *, kind: RecordKind) -> None:
        super().setup(request, kind=kind)
        self.kind, self.title, self.batch, self.list_route = kind, kind.short, BATCHES[kind.code], kind.list_page
        self.only = [*record_columns.FIELDS[kind.code], "custom_values"]
        self.filters = [
            SearchFilter(label=f"{kind.short}の番号、名称、内容で検索"),
            SelectFilter("state", "効力", [("", narrowing.IN_FORCE), *narrowing.STATES.items()]),
            OWN,
        ]

    @cached_property
    def department(self) -> Func:  # type: ignore[override]
        return holder_on(self.day)

    @property
    def shown(self) -> str:
        return narrowing.STATES.get(self.values.get("state", ""), narrowing.IN_FORCE)

    @property
    def may_start(self) -> bool:
        return rules.may(self.user, "find_procedures")

    def get_queryset(self) -> QuerySet:
        return narrowing.standing(self.kind, self.values.get("state", ""), self.day).select_related("activity")

    def filter_queryset(self, rows: QuerySet) -> QuerySet:
        rows, self.linked = narrowing.narrowed(
            self.apply_filters(rows, without=("q", "state")), self.request.GET, self.day
        )
        return rows.filter(VERSIONS[self.kind.code].matches(self.values["q"])) if "q" in self.values else rows

    def filter_own(self, rows: QuerySet, value: str) -> QuerySet:
        if self.day == self.today:
            return super().filter_own(rows, value)
        own = self.user.department_ids_today
        provided = Q(provider__in=own) if self.kind is OUT_OF_PURPOSE else Q()
        return with_sides(rows, self.day).filter(Q(holder__in=own) | provided)

    def get_coming(self) -> QuerySet | None:
        if self.values.get("state") in (COMING, "ended"):
            return None
        return self.filter_queryset(_coming_rows(self.kind.code, self.day).all())

    def describe_coming(self, version: RecordVersion) -> tuple[str, str, str]:
        return title_of(version), version.get_absolute_url(), vars(version)["holder_name"]

    def paginate(self, rows: QuerySet) -> ListPage:
        """The marks and present names are read for the rows of the page alone."""
        shown = _detailed_rows(self.kind.code, self.day, self.today).only(*self.only).order_by(*self.ordering)
        return page_of(self.request, rows, shown=self.query.sort(shown))

    def with_details(self, rows: QuerySet) -> QuerySet:
        return _with_details(rows, self.kind, self.day, self.today)

    def get_columns(self) -> list[Column]:
        """With the state, where not all are in force."""
        state = [record_columns.state_on(self.day)] if "state" in self.values else []
        supervision = supervision_columns(self.user, self.day) if self.kind is OUTSOURCING else []
        usual = [*record_columns.columns_on(self.kind, self.day), *state, record_columns.NOTES]
        expiry = [expiry_column(self.day)] if self.kind is OUTSOURCING else []
        extra = [*expiry, *record_columns.EXTRA[self.kind.code], *supervision]
        return with_custom_columns([*usual, *extra], self.kind.code)

    def get_column_sets(self) -> dict[str, list[str]]:
        """The facts that are asked about most, in one click."""
        categories = ["要配慮個人情報", "特定個人情報"]
        if self.kind is not OUTSOURCING:
            return {"要配慮等を表示": [*(one.name for one in record_columns.COLUMNS[self.kind.code]), *categories]}
        inspection = ["実地検査", "前回の実地検査", "実地検査の期限"]
        return {"要配慮・実地検査等を表示": ["所管課名", "委託先", *categories, "再委託", *inspection]}

    def get_count(self, page: ListPage) -> str:
        return f"{self.shown if 'state' in self.values else '有効'} {page.total:,}件"

    def get_print_url(self) -> str:
        return reverse(self.print_route, args=[self.kind])

    def get_chips(self) -> list[dict[str, Any]]:
        return [*super().get_chips(), *self.linked.get("filters", ())]

    def get_hidden_filters(self) -> list[tuple[str, str]]:
        return [*super().get_hidden_filters(), *self.linked.get("keep", ())]
