"""類似の事故のページ: the panel on a case's page, and the list of all that are like it."""

from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils.functional import cached_property

from incidents.cases.repeats import MONTHS, MOST_MONTHS, repeats
from incidents.cases.similar import Likeness, similar_to
from incidents.cases.views.answering import (
    COUNTS_COLUMN,
    INCIDENTS,
    KIND_COLUMN,
    OCCURRED_COLUMN,
    SHARES_COLUMN,
    TITLE_COLUMN,
    with_parts,
)
from incidents.models import Incident
from incidents.models.quantities import count_words
from nerima_core.common.paging import ListPage
from nerima_core.web.columns import Column
from nerima_core.web.lists import ListView

FEW = 3


def similar_panel(request: HttpRequest, incident: Incident) -> dict[str, Any]:
    """類似の事故: the likest few with the reasons, how many more there are, and how often the same happened."""
    found = similar_to(incident, incident.shares, request.user)
    rows = list(with_parts(found.rows)[:FEW])
    for row in rows:
        row.count_words = count_words(row.counts)
    return {
        "similar": [(row, found.reasons(row)) for row in rows],
        "similar_more": max(0, found.rows.count() - FEW),
        "repeats": [one for one in repeats(incident, incident.shares, request.user) if one.times > 1],
    }


class SimilarIncidentListView(ListView):
    """Of a case, the likest first; the repeats in the months of `?months=`."""

    template_name = "incidents/similar_incident_list.html"
    title = "類似の事故"
    caption = "類似の事故の一覧。共通点の多い順、発生日の新しい順。"
    only = ["title", "occurred_on", "kind__name", "cause_code", "partner", "leakage"]

    @cached_property
    def likeness(self) -> Likeness:
        incident = self.find(INCIDENTS)
        return similar_to(incident, incident.shares, self.user)

    def get_queryset(self) -> QuerySet:
        return with_parts(self.likeness.rows).select_related(None).select_related("kind")

    def get_columns(self) -> list[Column]:
        reasons = Column(
            "共通点", self.likeness.reasons, export_label="似ている点", export_value=self.likeness.exported_reasons
        )
        return [TITLE_COLUMN, reasons, KIND_COLUMN, OCCURRED_COLUMN, SHARES_COLUMN, COUNTS_COLUMN]

    def page_context(self, page: ListPage) -> dict[str, Any]:
        incident, months = self.likeness.incident, _months(self.request)
        return {
            "incident": incident,
            "months": months,
            "most_months": MOST_MONTHS,
            "repeats": repeats(incident, incident.shares, self.user, months),
        }


def _months(request: HttpRequest) -> int:
    """The months asked for; the usual ones where that is no number of months."""
    text = request.GET.get("months", "")
    months = int(text) if text.isascii() and text.isdigit() and len(text) < 4 else 0
    return months if 1 <= months <= MOST_MONTHS else MONTHS
