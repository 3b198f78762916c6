"""Views for each system's log review periods and for the reviews themselves."""

from typing import Any

from django.http import HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.views.decorators.http import require_GET

from incidents.cases.forms.case import ReportIncidentForm
from incidents.cases.initial_response import first_hour
from incidents.cases.views.relations import LinkIncidentView
from nerima_core.common.paging import ListPage
from nerima_core.history import changes
from nerima_core.organization import rules
from nerima_core.organization.models.departments import heir_for
from nerima_core.web.columns import DATE, Column, ColumnKind
from nerima_core.web.filters import ChipFilter, DayParameter
from nerima_core.web.forms import ReasonForm
from nerima_core.web.linked_counts import SECTION
from oversight.safeguards.board import evidence
from oversight.safeguards.board.steps import review_url
from oversight.safeguards.forms.plans import EditReviewForm, RecordReviewForm
from oversight.safeguards.models import LoggedSystem, LogReview
from oversight.safeguards.services import logs as services
from oversight.safeguards.views.base import STATE, YEAR, EvidenceListView, SafeguardFormView, YearListView

_REVIEWS = LogReview.objects.select_related("system__department__parent", "incident")


class PeriodListView(EvidenceListView):
    template_name = "safeguards/periods.html"
    title = "ログの点検"
    caption = "{view.year_label}のシステム別、周期別のログの点検。未点検のものから。"

    def get_lines(self) -> list[evidence.Period]:
        return evidence.periods(self.scope, evidence.systems(self.scope))

    def get_columns(self) -> list[Column]:
        return [
            Column("システム", "system.name", kind=ColumnKind.CHOICE),
            self.department_column(),
            Column("対象期間", "days", "nowrap", kind=ColumnKind.DATE, plain="first"),
            Column("期限", "due_on", DATE, kind=ColumnKind.DATE),
            Column("点検した日", "reviewed_on", DATE, link=self._review, below=self._record_link, kind=ColumnKind.DATE),
            STATE,
        ]

    @staticmethod
    def _review(period: evidence.Period) -> str:
        return reverse("view_logreview", args=[period.review]) if period.review else ""

    def _record_link(self, period: evidence.Period) -> SafeString:
        if period.review or not rules.may(self.user, "record_log_review"):
            return SafeString()
        link = '<a href="{}">点検を記録<span class="vh">：{} {}</span></a>'
        return format_html(link, review_url(period), period.system, period.label)

    def page_context(self, page: ListPage) -> dict[str, Any]:
        """Add the IT systems of the section (課) to the context if only one section is shown.

        This lets the user record an unscheduled review of a system's logs.
        """
        systems = evidence.systems(self.scope) if len(self.scope.lines) == 1 else []
        return {"systems": systems}


class ReviewListView(YearListView):
    title = "ログの点検の記録"
    caption = "{view.year_label}のログの点検の記録。対象期間の新しい順。"
    queryset = _REVIEWS
    ordering = ["-last_day", "-pk"]
    columns = [
        Column("システム", "system.name", link=True),
        Column("所管課", "system.department.full_name"),
        Column("対象期間", "period", "nowrap", expression="first_day"),
        Column("点検した日", "reviewed_on", DATE),
        Column("点検者", "reviewer"),
        Column("点検の方法", "method"),
        Column("異常の内容", "anomalies"),
    ]
    filters = [YEAR, SECTION, ChipFilter("anomaly", choices=[("1", "異常あり")])]

    def get_queryset(self) -> Any:
        return super().get_queryset() & evidence.reviews(self.year)

    def filter_anomaly(self, rows: Any, value: str) -> Any:
        return rows.exclude(anomalies="")


@require_GET
def view_logreview(request: Any, pk: int) -> HttpResponse:
    """Show a log review. Its incident is linked only for users who may open it."""
    review: Any = rules.find(_REVIEWS, request.user, "view_logreview", pk=pk)
    incident = services.active_incident_of(review)
    is_open = review.has_open_anomaly
    actions = [
        "edit_log_review",
        *["cancel_log_review"] * (not is_open or rules.may(request.user, "dismiss_log_anomaly")),
        *["report_log_incident"] * bool(review.anomalies and not incident),
        *["dismiss_log_anomaly"] * is_open,
        *["undo_anomaly_dismissal"] * bool(review.dismissal_reason),
    ]
    if review.anomalies:
        actions.append("link_log_incident")
    context = {
        "review": review,
        "incident": incident,
        "is_open": is_open,
        "may_see_incident": incident is not None and rules.may_on(request.user, "view_incident", incident),
        "may": rules.allowed(request.user, [] if review.is_removed else actions, review),
        "entries": changes.entries([review]),
    }
    return render(request, "safeguards/review.html", context)


class RecordReviewView(SafeguardFormView):
    queryset = LoggedSystem.objects.all()
    form_class = RecordReviewForm
    service = services.record_log_review
    creates = True
    heading, submit_label = "{object}のログの点検", "登録"
    opens_result = True

    def get_initial(self) -> dict[str, Any]:
        """Prefill the period from the query string, the method from the last review, and today's date and the user's
        name.
        """
        first, last = (DayParameter(name).clean(self.request.GET.get(name, ""), self) for name in ("first", "last"))
        method = self.object.reviews.standing().values_list("method", flat=True).first()
        period = {"first_day": first, "last_day": last and min(last, self.today)}
        return period | {"reviewed_on": self.today, "reviewer": self.user.name, "method": method}


class ReviewFormView(SafeguardFormView):
    queryset = _REVIEWS


class EditReviewView(ReviewFormView):
    form_class = EditReviewForm
    service = services.edit_log_review
    heading = "ログの点検の記録の編集"


class CancelReviewView(ReviewFormView):
    form_class = ReasonForm
    service = services.cancel_log_review
    heading, submit_label, is_destructive = "ログの点検の記録の取消し", "取消し", True


class DismissAnomalyView(ReviewFormView):
    form_class = ReasonForm
    service = services.dismiss_log_anomaly
    heading, submit_label = "報告不要の登録", "登録"
    explanation = "漏えい等またはそのおそれに該当しないと判断した理由を入力します。理由は、所管課にも表示されます。"


class UndoDismissalView(ReviewFormView):
    form_class = ReasonForm
    service = services.undo_anomaly_dismissal
    heading, submit_label = "報告不要の取消し", "取消し"


class ReportIncidentView(ReviewFormView):
    form_class = ReportIncidentForm
    form_takes = {"actor": "user"}
    service = services.report_log_incident
    creates = True
    template_name = "incidents/report_incident.html"
    heading, submit_label = "ログの異常からの事故の報告", "報告"
    opens_result, success_message = True, "事故を報告しました。"

    def get_initial(self) -> dict[str, Any]:
        review = self.object
        said = {"title": f"{review.system}のログの異常", "summary": review.anomalies, "noticed_on": review.reviewed_on}
        return said | {"department": heir_for(self.user, review.system.department, self.today)}

    def page_context(self, form: ReportIncidentForm) -> dict[str, Any]:
        return {"first_hour": first_hour(self.user, self.today)}


class LinkReviewView(LinkIncidentView):
    queryset = _REVIEWS
    service = services.link_log_incident
