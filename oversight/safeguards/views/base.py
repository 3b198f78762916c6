"""Base views for the safeguards pages, which read the fiscal year and section from the URL and list a
duty's evidence.
"""

from collections.abc import Sequence
from typing import Any

from django.db.models import QuerySet
from django.http import Http404
from django.urls import reverse
from django.utils.functional import cached_property

from nerima_core.common import fiscal_year
from nerima_core.common.text import parse_pk
from nerima_core.common.wareki import FIRST_DAY
from nerima_core.organization import rules
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import with_predecessors
from nerima_core.web.base import PageMixin
from nerima_core.web.columns import Column, ColumnKind
from nerima_core.web.filters import ChipFilter, YearParameter
from nerima_core.web.linked_counts import DONE, NOT_APPLICABLE, SECTION, SHOWN, STATE_LABELS, state_cell
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ServiceFormView
from oversight.safeguards.board.scopes import Scope, permitted_department_ids
from oversight.safeguards.forms.base import CancelForm

YEAR = YearParameter()
BOARD_PAGE = ("安全管理措置", "safeguard_board")
SHOW = ChipFilter("show", choices=[(one, STATE_LABELS.get(one, "対象")) for one in SHOWN])


class YearMixin(PageMixin):
    """A view mixin that reads the fiscal year from the path or query string, and the section from `?section=`.

    The year defaults to the current one.
    """

    @cached_property
    def year(self) -> int:
        """The requested fiscal year, or the current one if `?year=` is missing or invalid.

        Raises Http404 for a future year, or an unsupported one in the path.
        """
        present = fiscal_year.of(self.today)
        year = int(self.kwargs.get("year", YEAR.clean(self.request.GET.get("year", ""), self) or present))
        if not FIRST_DAY.year <= year <= present:
            raise Http404
        return year

    @property
    def year_label(self) -> str:
        """The fiscal year as an era label, such as 「令和8年度」."""
        return fiscal_year.label(self.year)

    @property
    def board_url(self) -> str:
        """The URL of the year's safeguards board."""
        return f"{reverse('safeguard_board')}?year={self.year}"

    @cached_property
    def scope(self) -> Scope:
        """The Scope of the sections that the user may see on this page, narrowed to `?section=` if given."""
        only = permitted_department_ids(self.user, self.url_name)
        named = parse_pk(self.request.GET.get("section", ""))
        return Scope(self.year, self.today, only if named is None else {named} if only is None else {named} & only)

    @cached_property
    def section(self) -> Department:
        """The section named in the URL, else the user's own, else the first visible one.

        Raises Http404 if there is none.
        """
        own = self.user.department_ids_today
        found = sorted(self.scope.lines, key=lambda one: one.pk not in own)
        if not found:
            raise Http404
        return found[0]

    @cached_property
    def section_scope(self) -> Scope:
        """A `Scope` (the fiscal year and sections that a query covers) limited to this view's `section`."""
        return self.scope if len(self.scope.lines) == 1 else Scope(self.year, self.today, {self.section.pk})


class YearListView(YearMixin, ListView):
    """A list view for one fiscal year, which `?section=` narrows to a section and its predecessors."""

    template_name = "safeguards/list.html"

    def filter_year(self, rows: Any, year: str) -> Any:
        return rows

    def filter_section(self, rows: Any, section: Department) -> Any:
        if not isinstance(rows, QuerySet):
            return rows  # `scope` has already filtered these rows
        return rows.filter(rows.model.owned_by(with_predecessors([section.pk], day=self.today)))


class EvidenceListView(YearListView):
    """Base view that lists the items behind one security duty's figure in the yearly overview,
    unfinished ones first.
    """

    filters = [YEAR, SECTION, SHOW]

    def get_lines(self) -> Sequence[Any]:
        """Return the rows to list. Each must have a `state` and a `department_id`."""
        raise NotImplementedError

    @cached_property
    def lines(self) -> list[Any]:
        return sorted(self.get_lines(), key=lambda line: line.state == DONE)

    def get_queryset(self) -> list[Any]:
        states = [line.state for line in self.lines]
        self.counts = {("show", show): sum(map(states.count, shown)) for show, shown in SHOWN.items()}
        return self.lines

    def filter_queryset(self, rows: Any) -> Any:
        show = self.values.get("show", "due")
        return [line for line in rows if line.state in SHOWN.get(show, [NOT_APPLICABLE])]

    def department_column(self) -> Column:
        """Return a column that shows each row's department, or its successors if it has ended by the scope's day."""
        return Column("所管課", lambda line: self.scope.name_of(line.department_id), kind=ColumnKind.CHOICE)


STATE = Column(
    "状態",
    lambda line: STATE_LABELS[line.state],
    "nowrap",
    html=lambda line: state_cell(line.state),
    kind=ColumnKind.CHOICE,
)


class SafeguardFormView(ServiceFormView):
    list_page: tuple[str, str] | None = BOARD_PAGE


class CancelView(SafeguardFormView):
    """Base view that cancels a staff designation or training attendance, and optionally those entered with it."""

    template_name = "web/step.html"
    form_class = CancelForm
    submit_label, is_destructive = "取消し", True
    success_message = "{result:,}件を取り消しました。"

    def form_options(self) -> dict[str, Any]:
        others = type(self.object).objects.standing().filter(token=self.object.token)
        return {"together": rules.permitted(others, self.user, self.url_name).count()}
