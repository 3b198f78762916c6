"""事故: the page of one case, a department's report, and what the office does with it."""

from collections.abc import Callable, Mapping, Sequence
from heapq import merge
from typing import Any, cast

from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils import timezone
from django.utils.functional import cached_property

from incidents.cases import count_history, history_lines, missing_fields
from incidents.cases.forms.cancellation import CancelIncidentForm
from incidents.cases.forms.case import EditIncidentForm, LackingFactsForm, ReportIncidentForm
from incidents.cases.initial_response import first_hour
from incidents.cases.links import linked
from incidents.cases.open_commitments import open_commitments_of
from incidents.cases.services import duplicates, reversals
from incidents.cases.services import reporting as services
from incidents.cases.services.relations import linkable_incidents
from incidents.cases.step_helpers import tab_url
from incidents.cases.steps import IncidentProgress
from incidents.cases.views.answering import INCIDENTS, IncidentFormView
from incidents.cases.views.measures import measures_panel
from incidents.duties.standing import duties_of
from incidents.duties.views.duties import duties_panel
from incidents.duties.views.tellings import tellings_panel
from incidents.models import Counted, Incident, IncidentStatus, ReleasePosting, Statement, StatementKind
from incidents.models.quantities import count_words, total_persons
from incidents.public_explanation.history import against_former_version
from incidents.publication.publishing import policy_on
from incidents.publication.views.publication import publication_panel
from incidents.spreading.views.spreading import spreads_panel
from incidents.statements.joint_releases import readable_statements
from incidents.statements.views import statements_panel
from incidents.timeline.views import timeline_panel
from nerima_core.common import fiscal_year
from nerima_core.dispatches.history_entries import dispatch_entries
from nerima_core.dispatches.steps import UNDER_WAY
from nerima_core.history import changes
from nerima_core.organization import rules
from nerima_core.organization.models import Role, User
from nerima_core.web.forms import ReasonForm
from nerima_core.web.routes import Route
from nerima_core.web.service_views import ActionView
from nerima_core.web.steps import current_step

_ACTIONS = [
    "send_new_facts", "review_new_facts", "waive_update",
    "edit_incident", "accept_incident", "close_incident", "reopen_incident", "cancel_incident", "edit_timeline",
    "edit_tellings", "edit_measures", "answer_duties", "exempt_notice", "open_spread", "settle_severity",
    "draft_statement", "decide_publication", "publish_incident", "undo_incident_acceptance",
    "undo_incident_cancellation", "confirm_account", "limit_added_items",
    "report_related_incident", "link_related_incident", "review_knowing_day", "check_subcontract",
]  # fmt: skip
_TABS = {
    "steps": "対応状況",
    "facts": "事故の詳細",
    "duties": "報告義務・公表",
    "timeline": "経緯",
    "statements": "書類",
    "tellings": "報告・通知先",
    "spreads": "横展開",
    "history": "変更履歴",
}


def _counts_panel(request: HttpRequest, incident: Incident) -> dict[str, Any]:
    handled = incident.quantities.filter(is_removed=False, counted=Counted.HANDLED)
    return {"count_words": count_words(incident.counts), "handled": list(handled)}  # type: ignore[attr-defined]


# What each panel of a tab shows beside the case itself: its part of the template's context.
Panel = Callable[[HttpRequest, Incident], dict[str, Any]]
PANELS: Mapping[str, Sequence[Panel]] = {
    "facts": (_counts_panel, measures_panel, lambda request, incident: {"links": linked(incident)}),
    "duties": (duties_panel, publication_panel),
    "timeline": (timeline_panel,),
    "tellings": (tellings_panel,),
    "spreads": (spreads_panel,),
}


def case_context(request: HttpRequest, incident: Incident) -> dict[str, Any]:
    """For the tab that `?tab=` names, or the `progress` of its steps; `?as_of=` alone asks for that day's duties."""
    tabs = {key: label for key, label in _TABS.items() if key != "spreads" or rules.may(request.user, "view_spread")}
    tab = request.GET.get("tab") or ("duties" if "as_of" in request.GET else "steps")
    tab = tab if tab in tabs else "steps"
    papers, may = (
        list(readable_statements(incident, request.user).with_dispatch().select_related("key")),
        rules.allowed(request.user, _ACTIONS, incident),
    )
    for paper in papers:
        if paper.incident_id == incident.pk:
            paper.incident = incident
    if papers:
        tabs["statements"] += f" {len(papers)}"
    is_over = incident.status == IncidentStatus.CANCELLED and not any(row.law and row.left_on for row in papers)
    if is_over:  # there is no report to withdraw
        may.discard("draft_statement")
    occurred = incident.occurred_on
    context: dict[str, Any] = {
        "incident": incident,
        "size": _size(incident) + incident.leak_mark,
        "may": may,
        "tab": tab,
        "tabs": [(label, tab_url(incident, key), key == tab) for key, label in tabs.items()],
        "year_label": fiscal_year.label(fiscal_year.of_span(occurred.start, occurred.end)) if occurred.start else "",
    }
    if tab == "steps" and (incident.owes_updates or not is_over):
        today = timezone.localdate()
        duties = duties_of(incident, today)
        context |= {"duties": duties, "progress": IncidentProgress(incident, duties, papers, policy_on(today), may)}
        has_final = any(row.kind == StatementKind.FINAL for row in papers)
        context["promises"] = list(open_commitments_of(incident, request.user, has_final=has_final))
    elif tab == "statements":
        context |= statements_panel(incident, papers)
    elif tab == "history":
        context["entries"] = _history(incident, papers, cast(User, request.user))
    for panel in PANELS.get(tab, ()):
        context |= panel(request, incident)
    return context


def explanation_url_if_next(request: HttpRequest, pk: int) -> str:
    """Return the URL of the public explanation (対外説明) if it is the next step and no document is under way."""
    progress = case_context(request, INCIDENTS.get(pk=pk)).get("progress")
    if progress is None or any(row.stage in UNDER_WAY for row in progress.statements):
        return ""
    step = current_step(progress.steps())
    url = step.button.url if step and step.button else ""
    return url if url and Route.of(url).name == "confirm_account" else ""


class NewCountsView(IncidentFormView):
    """A form that can change the counts. A new count leads on to the public explanation, if that is to be reviewed."""

    has_new_counts = False

    def perform(self, form: Any) -> Any:
        self.has_new_counts = form.has_new_counts
        return super().perform(form)

    def get_next_url(self, result: Incident) -> Any:
        leads_on = self.has_new_counts and not self.route  # the incident's page leads on by itself
        return (leads_on and explanation_url_if_next(self.request, result.pk)) or result


def _size(incident: Any) -> str:
    """Return the one figure of the heading: the persons, or else what was counted first."""
    total = total_persons(incident.counts)
    if total and total.value:
        return total.words
    return str(incident.counts[0]) if incident.counts else ""


def _history(incident: Incident, papers: Sequence[Statement], user: User) -> list[changes.HistoryEntry]:
    """Of the case and its parts; a joint release's belongs to the case that it was drafted from."""
    subjects: dict[Any, str] = {incident: ""}
    subjects |= {paper: paper.kind_name for paper in papers if paper.incident_id == incident.pk}
    # These rows are replaced, not edited, so only their names tell what changed.
    subjects |= {share: f"事故の所管（{share.name}）" for share in incident.departments.all()}
    subjects |= {count: count_history.subject_of(count) for count in incident.quantities.all()}
    subjects |= {answer: answer.article for answer in incident.duty_answers.all()}
    for name in ("events", "tellings", "measures", "accounts"):
        subjects |= {row: str(row._meta.verbose_name) for row in getattr(incident, name).all()}
    names = {paper.pk: subjects[paper] for paper in papers if paper in subjects}
    subjects |= {row: str(row._meta.verbose_name) for row in ReleasePosting.objects.filter(statement__in=list(names))}
    own = list(history_lines.tidy_history(changes.entries(subjects, subjects, against_former_version)))
    own = count_history.with_count_changes(own, incident)
    approvals = history_lines.without_repeats(dispatch_entries(Statement.PAPER_KIND, names, user))
    return list(merge(own, approvals, key=lambda entry: entry.when, reverse=True))


class ReportIncidentView(IncidentFormView):
    form_class = ReportIncidentForm
    service = services.report_incident
    creates = True
    heading = "事故の報告"
    submit_label = "報告"
    queryset = None
    success_message = "事故を報告しました。"
    template_name = "incidents/report_incident.html"

    def get_initial(self) -> dict[str, Any]:
        """A partner's page links here with its name."""
        partner = self.url_query.get("partner", "")
        return super().get_initial() | ({"partner": partner} if partner else {})

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"first_hour": first_hour(self.user, self.today)}

    def form_options(self) -> dict[str, Any]:
        return {"actor": self.user, "may_accept": rules.may(self.user, "accept_incident")}


class EditIncidentView(NewCountsView):
    form_class = EditIncidentForm
    service = services.edit_incident
    heading = "事故の編集"
    template_name = "incidents/edit_incident.html"

    @cached_property
    def asked(self) -> list[str]:
        """The fields that the closing lacks, with `?only=closing`; none for the whole form."""
        if self.url_query.get("only") != missing_fields.CLOSING:
            return []
        return list(missing_fields.for_closing(self.object, duties_of(self.object, self.today)))

    @property
    def title(self) -> str:
        return "不足項目の入力" if self.asked else self.heading

    def get_form_class(self) -> type[EditIncidentForm]:
        return LackingFactsForm if self.asked else EditIncidentForm

    def form_options(self) -> dict[str, Any]:
        options = {"for_office": Role.OFFICE in self.user.roles_today, "incident": self.object}
        return options | ({"asked": self.asked} if self.asked else {})


class AcceptIncidentView(ActionView):
    queryset = INCIDENTS
    service = services.accept_incident
    success_message = "受け付けました。"


class ReopenIncidentView(IncidentFormView):
    form_class = ReasonForm
    service = services.reopen_incident
    heading = "終了の取消し"
    submit_label = "対応中に戻す"


class CancelIncidentView(IncidentFormView):
    form_class = CancelIncidentForm
    form_takes = {"others": "others"}
    service = duplicates.cancel_report
    heading = "事故の取消し"
    submit_label = "取消し"

    @property
    def others(self) -> QuerySet[Incident]:
        accepted = linkable_incidents(self.user, self.today).exclude(status=IncidentStatus.REPORTED)
        return accepted.filter(receipt_year__isnull=False).exclude(pk=self.object.pk)


class UndoAcceptanceView(IncidentFormView):
    form_class = ReasonForm
    service = reversals.undo_incident_acceptance
    heading = "受付の取消し"
    explanation = "受付待ちに戻り、所管課が事故を編集できるようになります。受付番号は変わりません。"
    submit_label = "受付待ちに戻す"


class UndoCancellationView(IncidentFormView):
    form_class = ReasonForm
    service = reversals.undo_incident_cancellation
    heading = "取り消した事故の復元"
    explanation = "取り消す前の状態に戻ります。公表済みの事故は、再び公開されます。報告期限は、当初の日から起算します。"
    submit_label = "復元"
