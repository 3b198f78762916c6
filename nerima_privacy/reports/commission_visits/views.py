"""Views for a Commission visit's details and findings. The visit itself is shown on the matter's page."""

from typing import Any

from django.db.models import F
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from nerima_core.organization import rules
from nerima_core.web.columns import DATE, Column, ColumnKind, state_column
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ServiceFormView
from nerima_privacy.reports.commission_visits import forms, services
from nerima_privacy.reports.models import VisitFinding
from nerima_privacy.reports.views.matters import MatterFormView

_FINDINGS = VisitFinding.objects.select_related("matter", "department__parent")


class EditVisitView(MatterFormView):
    form_class = forms.VisitForm
    form_takes = {"matter": "object"}
    service = services.edit_visit
    heading = "調査の内容"


class AddVisitFindingView(MatterFormView):
    form_class = forms.FindingForm
    form_takes = {"matter": "object"}
    service = services.add_visit_finding
    heading = "指摘事項の登録"
    submit_label = "登録"


class VisitFindingListView(ListView):
    """The list of the Commission's findings. A department sees only its own."""

    title = "個人情報保護委員会の指摘事項"
    caption = "実地調査・立入検査の指摘事項。未改善のもの、期限の順。"
    queryset = _FINDINGS.filter(is_removed=False)
    ordering = [F("improved_on").desc(nulls_first=True), F("due_on").asc(nulls_last=True), "pk"]
    columns = [
        Column("指摘事項", "text", link=True),
        Column("調査", "matter.subject"),
        Column("改善する課", "place", kind=ColumnKind.CHOICE),
        Column("改善の期限", "due_on", DATE),
        Column("改善した日", "improved_on", DATE),
        state_column(),
    ]


@require_GET
def view_visitfinding(request: HttpRequest, pk: int) -> HttpResponse:
    """Show one finding from an on-site inspection by the Personal Information Protection Commission.

    The department concerned may view it without having access to the rest of the Commission's case.
    """
    user: Any = request.user
    finding = rules.find(_FINDINGS, user, "view_visitfinding", pk=pk)
    context = {"finding": finding, "sees_matter": rules.may(user, "view_commissionmatter")}
    return render(request, "reports/visit_finding.html", context)


class FindingFormView(ServiceFormView):
    queryset = _FINDINGS
    list_page = (VisitFindingListView.title, "visit_finding_list")


class EditVisitFindingView(FindingFormView):
    form_class = forms.EditFindingForm
    form_takes = {"matter": "object.matter"}
    service = services.edit_visit_finding
    heading = "指摘事項の訂正"


class ImproveVisitFindingView(FindingFormView):
    form_class = forms.ImprovementForm
    service = services.improve_visit_finding
    heading = "改善状況の入力"
    explanation = "{object.text}"
