"""事故のページの部品: the case of a page, its columns in lists, and the bases of its forms and buttons."""

from collections.abc import Sequence
from typing import Any

from django.db.models import Prefetch, QuerySet
from django.http import HttpRequest
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property

from incidents.cases import figures
from incidents.cases.views.columns import OCCURRED
from incidents.models import Counted, Incident, IncidentDepartment, Quantity
from incidents.models.quantities import count_words, in_words
from nerima_core.common.tables.numeric_cells import FigureText
from nerima_core.organization import rules
from nerima_core.web.columns import Column, ColumnKind
from nerima_core.web.routes import link_to
from nerima_core.web.service_views import ActionView, ServiceFormView, ServiceView

LIST_PAGE = ("事故", "incident_list")
SHARES = IncidentDepartment.objects.filter(is_removed=False)
COUNTS = Quantity.objects.filter(is_removed=False, counted=Counted.AFFECTED)

TITLE_COLUMN = Column("件名", "title", link=link_to("view_incident"))
KIND_COLUMN = Column("種別", "kind.name")
OCCURRED_COLUMN = Column("発生", "occurred_words", expression=OCCURRED)
SHARES_COLUMN = Column("所管", lambda row: "、".join(share.name for share in row.shares), kind=ColumnKind.TEXT)
COUNTS_COLUMN = Column(
    "件数・人数",
    lambda row: _counts_in_words(row.counts) + row.leak_mark,
    export_value=lambda row: FigureText(_counts_in_words(row.counts)),
    kind=ColumnKind.TEXT,
)

# By the rows of a case, the page on which they are listed and added.
_EDITORS = {"events": "edit_timeline", "tellings": "edit_tellings", "measures": "edit_measures"}


def _counts_in_words(counts: Sequence[Any]) -> str:
    """A long list reads plain values in place of rows, and nearly every incident has just one."""
    if len(counts) == 1:
        return in_words(counts[0])
    return "、".join(count_words(Quantity(**figures.of(count)._asdict()) for count in counts))


def with_parts(rows: QuerySet[Incident]) -> QuerySet[Incident]:
    """The cases with `shares` (their 所管) and `counts` (対象数), in two statements for all."""
    shares = Prefetch("departments", SHARES.select_related("department"), to_attr="shares")
    counts = Prefetch("quantities", COUNTS.all(), to_attr="counts")
    return rows.select_related("kind", "partner", "department").prefetch_related(shares, counts)


# With their parts and what they are about, of the registers.
INCIDENTS = with_parts(Incident.objects.select_related("cause_code", "activity"))


def find_incident(request: HttpRequest, action: str, pk: int) -> Incident:
    """The case `pk`: Http404 out of sight, NotPermitted when `action` is not theirs on it."""
    return rules.find(INCIDENTS, request.user, action, pk=pk)


class IncidentFormView(ServiceFormView):
    """A form about a case; it leads to the page of what it saved."""

    queryset = INCIDENTS
    context_object_name = "incident"
    list_page = LIST_PAGE
    opens_result = True


class PartView(ServiceView):
    """About the URL's `row` among the case's `parts`; it leads to the page that lists them."""

    parts = ""
    list_page = LIST_PAGE

    @cached_property
    def subject(self) -> Incident:
        return self.find(INCIDENTS)

    def get_object(self) -> Any:
        return get_object_or_404(getattr(self.subject, self.parts).in_use(), pk=self.kwargs["row"])

    def get_next_url(self, result: Any) -> Any:
        return reverse(_EDITORS[self.parts], args=[self.subject.pk])


class PartFormView(PartView, ServiceFormView):
    """A form about a row of a case."""


class PartActionView(PartView, ActionView):
    """A button beside a row of a case; a refusal is shown on the same page as a success."""

    def get_back_url(self) -> str:
        return self.get_next_url(None)
