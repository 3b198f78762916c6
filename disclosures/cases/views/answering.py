"""開示等請求のページの部品: the request of a page, and the base of its forms."""

from collections.abc import Iterable
from typing import Any

from django.contrib import messages
from django.db.models import QuerySet
from django.http import Http404, HttpRequest
from django.urls import reverse
from django.utils import timezone

from disclosures.models import DisclosureRequest
from disclosures.models.requests import AboutRequest
from disclosures.requesters.services.people import note_reading
from disclosures.requesters.views.guarding import ConfidentialMixin
from nerima_core.common.request_cache import request_cached
from nerima_core.common.wareki import format_date
from nerima_core.history import conflicts
from nerima_core.history.errors import StaleEdit
from nerima_core.organization import rules
from nerima_core.web.service_views import ServiceFormView

REQUESTS = DisclosureRequest.objects.select_related("key", "requester_kind", "disclosure")


@request_cached
def find_request(request: HttpRequest, action: str, pk: int) -> DisclosureRequest:
    """The request `pk` with its key. Http404 out of sight, NotPermitted when `action` is not theirs on it."""
    return find_open(request, REQUESTS.all(), action, pk)


def find_open(request: HttpRequest, rows: QuerySet, action: str, pk: int) -> Any:
    """As rules.find; but what was typed while the request went on is for the service to refuse, so that it stays.

    Who reads what is asked for is written down: all pages of a request find it here.
    """
    row = rules.find(rows, request.user, f"view_{rows.model._meta.model_name}", pk=pk)
    admit(request, action, row)
    return row


def row_of[Row: AboutRequest](rows: Iterable[Row], pk: int) -> Row:
    """Among those of a request. Raises Http404."""
    if row := next((one for one in rows if one.pk == pk), None):
        return row
    raise Http404


def admit(request: HttpRequest, action: str, row: Any) -> None:
    """What `find_open` does with a row that the user may see. Raises NotPermitted."""
    # A refused form shows what is stored, so only the row's state may be left for the service to refuse.
    is_theirs = request.method == "POST" and rules.may(request.user, action)
    if not (is_theirs and rules.is_refused_by_state(request.user, action, row)):
        rules.require(request.user, action, row)
    case = row if isinstance(row, DisclosureRequest) else row.case
    if case.erased_on is None and rules.may(request.user, "read_request_subject"):
        note_reading(case, actor=request.user, at=timezone.now())


class RequestFormView(ConfidentialMixin, ServiceFormView):
    """A form about a request; its `subject` is the request, also where the service acts on a part of it."""

    list_page = ("開示等請求", "request_list")

    def get_object(self) -> Any:
        return find_request(self.request, self.url_name, self.kwargs["pk"])

    @property
    def then(self) -> str:
        """The step that follows this form, where the user came from the steps (disclosures.steps.progress)."""
        return self.request.GET.get("then", "")

    def get_breadcrumbs(self) -> list[str]:
        steps = [self.list_page[0], reverse(self.list_page[1])]
        return steps if self.subject is None else [*steps, self.subject.number, self.subject.get_absolute_url()]

    def compare(self, form: Any, conflict: StaleEdit) -> list[conflicts.Difference]:
        """Without opening the page anew, which would write a look at a letter down twice."""
        return conflicts.report_edit_conflict(form, conflict, conflicts.unbound_copy(form, form.of(conflict.current)))


class AsksByDayView(RequestFormView):
    """For a form whose `due_on` is that of an answer that the decision waits for."""

    def perform(self, form: Any) -> Any:
        """A later day than the decision's is saved with a warning: the term may still be extended."""
        result, decide_by = super().perform(form), self.subject.due_on
        if decide_by is not None and form.cleaned_data["due_on"] > decide_by:
            late = f"回答の期限が、決定の期限（{format_date(decide_by)}）より後です。"
            messages.warning(self.request, f"{late}早めの回答を求めるか、決定の期限を延長してください。")
        return result
