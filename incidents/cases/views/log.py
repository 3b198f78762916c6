"""事故の一覧: the log, by words, columns, figures and day; and as a file."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import islice
from typing import Any

from django.db.models import F, QuerySet
from django.utils.functional import cached_property

from incidents.cases import narrowing
from incidents.cases.figure_type import Figure
from incidents.cases.views.answering import (
    COUNTS,
    COUNTS_COLUMN,
    OCCURRED_COLUMN,
    SHARES,
    SHARES_COLUMN,
    TITLE_COLUMN,
)
from incidents.cases.views.columns import DEPARTMENT, EXTRA
from incidents.cases.views.duty_columns import duty_columns
from incidents.models import Incident
from nerima_core.common.paging import ListPage, page_of
from nerima_core.organization import rules
from nerima_core.web.carried_lists import PartlyCarriedListView
from nerima_core.web.columns import Column, ColumnKind, state_column
from nerima_core.web.facets.queries import ACROSS, TALLY
from nerima_core.web.filters import SearchFilter

# What the list leads to, for whoever may.
_PAGES = ("incident_year", "publish_batch")
_SHARES = SHARES.values_list("incident_id", "name", named=True)
_COUNTS = COUNTS.values_list("incident_id", *Figure._fields, named=True)
_AT_ONCE = 2000  # cases whose parts one statement reads


class IncidentListView(PartlyCarriedListView):
    """Beside its columns' conditions it takes those of incidents.narrowing, which the figures link to."""

    template_name = "incidents/incident_list.html"
    title = "事故"
    caption = "事故の一覧。発生日の新しい順。"
    queryset = Incident.objects.order_by("-occurred_on__start", "-pk")
    shown = queryset.only("title", "occurred_on", "actor", "actor_note", "status", "leakage")
    shown = shown.annotate(kind_name=F("kind__name"))
    columns = [
        TITLE_COLUMN,
        Column("種別", "kind_name", "nowrap", expression="kind__name", kind=ColumnKind.CHOICE),
        replace(OCCURRED_COLUMN, css="nowrap"),
        SHARES_COLUMN,
        COUNTS_COLUMN,
        Column("発生元", "actor_words", export_label="起こした者", expression="actor"),
        state_column(css="nowrap", expression="status"),
        *EXTRA,
    ]
    department = DEPARTMENT
    filters = [SearchFilter(label="件名、内容、原因、所管、経緯などで検索")]
    has_as_of = True
    carried_figure = "incidents"
    create = ("report_incident", "事故を報告")

    def get_columns(self) -> list[Column]:
        return [*self.columns, *duty_columns(self.day)]

    @cached_property
    def wanted(self) -> dict[str, str]:
        return narrowing.asked(self.request.GET)

    @property
    def uses_lead_department(self) -> bool:
        """Whether the list shows, filters or counts by a column that reads only a joint incident's first department."""
        query = self.query
        used = {*query.conditions, *(column.name for column in query.shown), *map(query.params.get, (TALLY, ACROSS))}
        return not used.isdisjoint(("部", "実施機関"))

    def filter_queryset(self, rows: QuerySet) -> QuerySet:
        return narrowing.narrowed(rows, self.wanted, self.day if self.request.GET.get("as_of") else None)

    def paginate(self, rows: QuerySet) -> ListPage:
        """The words are looked for once: the rows are read by their keys."""
        return page_of(self.request, rows, shown=self.query.sort(self.shown))

    def with_details(self, rows: QuerySet) -> QuerySet:
        return rows.annotate(kind_name=F("kind__name"))

    def present(self, rows: Iterable[Incident]) -> Iterator[Incident]:
        """With `shares` and `counts`, as `with_parts` gives them, but as the plain values that are shown."""
        rows = iter(rows)
        while cases := {row.pk: row for row in islice(rows, _AT_ONCE)}:
            shares, counts = _by_case(_SHARES, cases), _by_case(_COUNTS, cases)
            for pk, case in cases.items():
                case.shares, case.counts = shares[pk], counts[pk]
                yield case

    def is_filtered(self) -> bool:
        return bool(self.wanted or self.request.GET.get("as_of"))

    def get_chips(self) -> list[dict[str, Any]]:
        return narrowing.chips(self.request.GET, self.wanted)

    def get_hidden_filters(self) -> list[tuple[str, str]]:
        return [(name, text) for name, text in self.wanted.items() if name != "q"]

    def page_context(self, page: ListPage) -> dict[str, Any]:
        return {"may": {name for name in _PAGES if rules.may(self.user, name)}}


def _by_case(parts: QuerySet, keys: Iterable[int]) -> dict[int, list[Any]]:
    found = defaultdict(list)
    for part in parts.filter(incident__in=list(keys)):
        found[part.incident_id].append(part)
    return found
