"""The views of an incident's case page, which choose the next step's form and the document shown beside it."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any

from django.db.models import Exists, OuterRef, prefetch_related_objects
from django.http import HttpResponse
from django.urls import reverse
from django.views.decorators.cache import cache_control
from django.views.decorators.http import require_GET, require_POST

from incidents.case_page.acceptance import AcceptAndJudgeView, facts_decide
from incidents.case_page.other_actions import OTHER_ACTIONS
from incidents.cases.active_rows import rows_of
from incidents.cases.related_steps import related_links, with_related
from incidents.cases.repeats import repeats
from incidents.cases.source_cases import earlier_day
from incidents.cases.step_helpers import INTERIM
from incidents.cases.steps import IncidentProgress
from incidents.cases.views.answering import INCIDENTS
from incidents.cases.views.case import case_context, explanation_url_if_next
from incidents.duties.steps import judgement_url
from incidents.duties.views.duties import AnswerDutiesView
from incidents.external_documents.views import WritePaperView
from incidents.models import LEAK_REPORTS, AccountVersion, IncidentDepartment, Statement, StatementKind, TimelineEvent
from incidents.statements.checks import missing_parts
from incidents.statements.form_items import other_organ
from incidents.statements.paper_kind import STATEMENTS, stored_statement
from incidents.statements.report_contacts import report_contacts
from incidents.statements.services import compose_statement
from incidents.statements.sheets import code_of
from incidents.statements.view_helpers import DraftEditor
from incidents.statements.views import CompleteStatementView
from nerima_core.common.request_cache import remember, with_request_cache
from nerima_core.common.views import htmx_redirect
from nerima_core.dispatches.case_page import CHANGE, CasePage, with_next_step
from nerima_core.dispatches.forms import ALREADY_SENT, ISSUING
from nerima_core.dispatches.models import Approval
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.approvals import ApprovalState, present_stage
from nerima_core.dispatches.steps import UNDER_WAY
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.web.routes import Route
from nerima_core.web.service_views import FormStep
from nerima_core.web.sheets import sheet_html
from nerima_core.web.steps import Button, PendingEvent, Step, StepLink, current_step

_APPROVAL_PENDING_NOTE = "決裁待ちの書類があります。先に進めると、決裁の取り直しになることがあります。"
# Routes whose form is embedded in the page, routes that take one click, and routes that change a document's facts.
_IN_PLACE = (
    "edit_incident", "decide_publication", "publish_incident", "record_sending", "close_incident", "reopen_incident",
    "answer_duties", "review_knowing_day", "review_new_facts",
)  # fmt: skip
_ONE_CLICK = ("decide_publication", "reopen_incident")
_CHANGING = ("draft_statement", "complete_statement", "confirm_account", "decide_publication", "publish_incident")
_ISSUE = "issue"  # query parameter: show the issue form although approval is pending
# a cached notice to the persons (本人通知) would outlast its disposal (廃棄)
_no_store = cache_control(private=True, no_store=True)


@require_GET
@_no_store
@with_request_cache
def view_incident(request: SignedInRequest, pk: int) -> HttpResponse:
    """Show an incident's steps, or the tab that `?tab=` names. `?paper=` opens that document with its next step."""
    return IncidentCasePage(request, pk).respond()


@require_POST
@_no_store
def advance_incident(request: SignedInRequest, pk: int) -> HttpResponse:
    """Handle the form on an incident's page.

    `?step=` names the step that was shown, which checks its own permission. If the public explanation (対外説明) comes
    next, its page opens directly, because the incident's page would show only the link to it.
    """
    page = IncidentCasePage(request, pk)
    response = page.respond()
    is_step_taken = page.is_step_taken and response.get("Location") == page.case.get_absolute_url()
    if is_step_taken and (url := explanation_url_if_next(request, pk)):
        return htmx_redirect(request, url)
    return response


class IncidentCasePage(CasePage[Statement]):
    advance_route, template_name = "advance_incident", "incidents/incident.html"
    kind, parameter = STATEMENTS, "paper"
    is_step_taken = False

    def __init__(self, request: SignedInRequest, pk: int) -> None:
        unread = TimelineEvent.objects.in_use().filter(incident=OuterRef("pk"), is_unread=True)
        contacts = report_contacts().filter(incident=OuterRef("pk"))
        incidents = with_related(INCIDENTS).annotate(has_new_facts=Exists(unread), has_report_contact=Exists(contacts))
        incidents = incidents.annotate(has_account=Exists(AccountVersion.objects.filter(incident=OuterRef("pk"))))
        incident = rules.find(incidents, request.user, "view_incident", pk=pk)
        remember(rows_of, vars(incident)["shares"], IncidentDepartment, (incident.pk,))
        self.context = case_context(request, incident)
        super().__init__(request, self.context["incident"], self.context["may"])
        self.progress: IncidentProgress = self.context.get("progress")  # type: ignore[assignment]  # only on the first tab
        rows: Sequence[Any] = self.progress.statements if self.progress else []
        self.papers = [row for row in rows if not row.is_destroyed]
        self.may_issue = "draft_statement" in self.may
        drafts = [row for row in self.papers if row.status == PaperStatus.DRAFT]
        if request.method != "POST":  # on a POST, the service loads the sections itself
            prefetch_related_objects(drafts, "sections")
        for draft in drafts:
            remember(stored_statement, draft, draft.pk)

    def get_steps(self) -> list[Step]:
        return [self._with_already_reported_link(self._with_approval_wait(step)) for step in self._prioritized_steps()]

    def _url_after(self, step: Step) -> str:
        self.is_step_taken = True
        return super()._url_after(step)

    def _with_already_reported_link(self, step: Step) -> Step:
        """Add an "already reported" link to an open step that drafts a report to the Commission.

        The link records a report that was made on the Commission's website, without writing its text first.
        """
        if not (self.may_issue and step.is_open):
            return step
        if step.paper and step.paper.status == PaperStatus.DRAFT:
            kind = step.paper.kind
            law = step.paper.law
        elif step.button:
            kind = step.button.fields.get("kind")
            law = step.button.fields.get("law")
        else:
            return step
        if kind not in LEAK_REPORTS:
            return step
        url = reverse("draft_statement", args=[self.case.pk], query={ISSUING: ALREADY_SENT, "kind": kind, "law": law})
        label = "既に報告した" if kind == StatementKind.PROMPT else "既に提出した"
        note = step.note
        if self.case.has_report_contact:  # warn the office against reporting twice
            note += f"報告・通知先に、報告の記録があります。報告済みの場合は「{label}」から登録してください。"
        return replace(step, note=note, links=[*step.links, StepLink(label, url)])

    def _with_approval_wait(self, step: Step) -> Step:
        paper = step.paper
        if step.button or paper is None or paper.stage != Approval.REQUESTED:
            return step
        url = f"{self.paper_url(paper)}&{_ISSUE}=1"
        events = []
        if self.may_issue and STATEMENTS.may_go_first(paper):
            events.append(StepLink("決裁を待たずに発出する", url))
        if self.may_issue and other_organ(paper):
            events.append(StepLink("実施機関で決裁された", url))
        return replace(step, wait=PendingEvent(f"{step.title}の決裁を待っています", events=events))

    def _only_awaits_approval(self, step: Step | None) -> bool:
        """Return whether the document opened by the URL awaits approval and the user did not ask to edit
        or issue it.
        """
        paper = self.asked
        if paper is None or self.request.method == "POST" or self.query.keys() & {CHANGE, _ISSUE}:
            return False
        if not (step and step.button and step.button.url == self.issue_url(paper)):
            return False
        return paper.stage == Approval.REQUESTED and present_stage(paper.stage, paper.dispatch_key) == paper.stage

    def _prioritized_steps(self) -> list[Step]:
        steps = self.progress.steps() if self.progress else []
        if (law := self.query.get(INTERIM)) and any(self.progress.interim_link(law) in step.links for step in steps):
            interim = self.progress.interim_step(law)
            return with_next_step(steps, interim, interim.button) if interim.button else steps
        led = self.with_paper(steps) if steps else None
        waits = any(row.stage == Approval.REQUESTED for row in self.papers)
        if led is None:
            return list(_deferred_during_approval(steps)) if waits else steps
        if self._only_awaits_approval(current_step(led)):
            return [step if step.optional else replace(step, button=None) for step in _deferred_during_approval(led)]
        warned = current_step(led) if waits and self.asked and self.asked.stage not in UNDER_WAY else None
        return [replace(one, note=one.note + _APPROVAL_PENDING_NOTE) if one is warned else one for one in led]

    def key_of(self, button: Button) -> str:
        """Return the key that identifies the button's step, including the incident's lock version.

        A document form's fields depend on the incident's facts, so each version of the incident counts as a different
        step.
        """
        return f"{super().key_of(button)} {self.case.lock}"

    def form_step(self, step: Step, button: Button) -> FormStep | None:
        """Return the form view to embed in the incident's page for `step`, or None if the step gets no embedded form.

        There is none while a different document is open, or for a user without the `accept_incident` permission.
        """
        name, row = Route.of(button.url).name, step.paper
        if self.asked not in (None, row) or not rules.may(self.request.user, "accept_incident"):
            return None
        if name == "accept_incident" and facts_decide(self.progress.duties) and not earlier_day(self.case):
            # The step keeps the route of the acceptance, which rejects a page that is out of date.
            query = Route.of(judgement_url(self.case, self.progress.duties)).query
            return self.step_at(f"{button.url}?{query}", AcceptAndJudgeView)
        if name == "draft_statement" and button.post:
            kind, law = str(button.fields["kind"]), str(button.fields["law"])
            row = compose_statement(self.case, kind=kind, law=law, paper_day=self.progress.duties.day)
        if row and row.status == PaperStatus.DRAFT:
            return self._paper_step(row)
        if button.post and name in _ONE_CLICK and self.request.method != "POST":
            return self.step_at(
                button.url, FormStep, template_name="web/_desk_button.html", extra_context={"button": button}
            )
        return self.step_at(button.url) if name in (_ONE_CLICK if button.post else _IN_PLACE) else None

    def _paper_step(self, row: Statement) -> FormStep | None:
        standing = ApprovalState.of(STATEMENTS, row) if row.pk else None
        approval = standing.dispatch.approval if standing else ""
        is_to_write = CHANGE in self.query or approval == Approval.RETURNED
        if standing and standing.changes:  # a report picks up the changes on save; other documents are regenerated
            is_to_write = bool(row.law)
        elif standing is None or missing_parts(row):
            is_to_write = True
        if not is_to_write:
            return self.step_at(reverse("issue_statement", args=[row.incident_id, row.pk]), object=row)
        self.query[CHANGE] = "1"
        url = reverse("complete_statement", args=[row.incident_id, row.pk or 0])
        return self.step_at(url, CompleteStatementView if row.law else WritePaperView, object=row, creates=not row.pk)

    def page_context(self, steps: list[Step], shown: dict[str, Any]) -> dict[str, Any]:
        now = current_step(steps)
        step = shown.get("view")
        row = shown.get("statement", now and now.paper)
        if not shown:
            row = self.asked or row or next((one for one in self.papers if one.stage == Approval.REQUESTED), None)
        context = self.context | {
            "bends": list(self.bends(OTHER_ACTIONS, self.context)),
            "is_closing": step and step.url_name == "close_incident",
            "is_judging": isinstance(step, AnswerDutiesView),
            "statement": row,
            "paper": row and (shown.get("fragment") or _sheet(row)),
            "offers_change": not isinstance(step, DraftEditor) and self.may_issue,
        }
        if self.progress:
            context["due_now"] = list(self._due_now(steps))
            context["related_links"] = list(related_links(self.case, self.request.user))
        is_writing = shown or (now and now.button and Route.of(now.button.url).name == "confirm_account")
        if context["tab"] == "steps" and not (row or (is_writing and self.papers)):
            context["repeats"] = repeats(self.case, self.case.shares, self.request.user)
        return context

    def _due_now(self, steps: list[Step]) -> Iterator[tuple[str, StepLink]]:
        """Yield a label and a link for each step of the incident that is overdue, due today or urgent.

        The context's `promises` that are overdue or due today are included. The current step is included only if it is
        overdue.
        """
        today = self.progress.duties.day
        dated = []
        for position, step in enumerate(steps, start=1):
            if step.is_open and step.due and (step is not current_step(steps) or step.due < today):
                dated.append((step.due, StepLink(step.name, f"#steps-{position}")))
        for promise in self.context["promises"]:
            if promise.url and promise.due_on:
                dated.append((promise.due_on, StepLink(promise.words, promise.url)))
        for day, link in dated:
            if day <= today:
                yield "期限超過" if day < today else "本日中", link
        for position, step in enumerate(steps, start=1):
            if step.is_open and step.is_urgent and step is not current_step(steps):
                yield "至急", StepLink(step.name, f"#steps-{position}")


def _sheet(row: Statement) -> str:
    return STATEMENTS.page(row, {}) if row.status == PaperStatus.DRAFT else sheet_html(code_of(row), row)


def _deferred_during_approval(steps: list[Step]) -> Iterator[Step]:
    """Yield the steps, marking as optional those that would close the incident or change a document's facts.

    This keeps the page from leading to them while a document awaits approval.
    """
    for step in steps:
        route = Route.of(step.button.url).name if step.button and step.is_open else ""
        if route in _CHANGING:
            yield replace(step, optional=True, note=step.note + _APPROVAL_PENDING_NOTE)
        elif route == "close_incident":
            yield replace(step, optional=True, note="決裁待ちの書類を発出してから終了します。")
        else:
            yield step
