"""A request's case page, which chooses the form for the next step and the letter to show beside it."""

from dataclasses import replace
from datetime import date
from functools import cached_property
from typing import Any, cast

from django.http import HttpResponse
from django.shortcuts import render
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_GET, require_POST

from disclosures.appeals.letter_step import AppealLetterStep
from disclosures.case_page import other_actions
from disclosures.case_page.execution import ExecuteAndClose
from disclosures.case_page.letter_step import KIND, LetterStep
from disclosures.case_page.paper_steps import paper_state, with_paper_steps, without_barred_sending
from disclosures.cases import prefetches
from disclosures.cases.current_subject import current_subject_text
from disclosures.cases.steps import steps_of
from disclosures.cases.steps.before_decision import department_steps
from disclosures.cases.steps.codes import StepCode
from disclosures.cases.steps.pending_events import current_wait
from disclosures.cases.steps.progress import RequestProgress
from disclosures.cases.views import case as panels
from disclosures.cases.views.answering import REQUESTS, find_open, find_request
from disclosures.decisions.outcomes import SHOWING, draft_of, is_decided_in_full, outcomes_of
from disclosures.decisions.services.drafts import is_changeable, reopen_decision
from disclosures.letters.current_letter import offered_letter
from disclosures.letters.paper_kind import LETTERS, stored_letter
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.services.issuance import SHEET
from disclosures.letters.subjects import letter_of
from disclosures.letters.validation import why_barred, why_outdated
from disclosures.letters.views import gaps_to_mend
from disclosures.models import DisclosureRequest, Letter, LetterKind, Method, OutcomeKind, RequestStatus
from disclosures.requesters.services.people import note_visit
from disclosures.requesters.views.guarding import confidential
from nerima_core.common.request_cache import remember, with_request_cache
from nerima_core.common.views import htmx_redirect
from nerima_core.dispatches.case_page import CHANGE, CasePage, with_next_step
from nerima_core.dispatches.models import Approval, Status
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.approvals import ApprovalState
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.web.error_handling import errors_to_message
from nerima_core.web.routes import Route
from nerima_core.web.service_views import FormStep
from nerima_core.web.sheets import sheet_html
from nerima_core.web.steps import Button, Step, blocking_step, current_step

_DECIDING = (StepCode.DECIDE, StepCode.APPROVAL)
_OPEN, _RECEIPTS = "open", ("file_appeal", "file_inaction_appeal")  # `?open=` takes such a route's URL


@confidential
@require_GET
@with_request_cache
def view_disclosurerequest(request: SignedInRequest, pk: int) -> HttpResponse:
    """Show a request's case page. `?letter=` opens that letter's next step, and `?tab=` expands a collapsed section."""
    return _respond(request, _find(request, pk))


@confidential
@require_POST
def advance_request(request: SignedInRequest, pk: int) -> HttpResponse:
    """Handle a submission of the case page's form.

    `?step=` names the step that the page showed. The POST value `reopen` names a decision to reopen for changes.
    """
    case = _find(request, pk)
    rules.require_action(request.user, "view_letter")
    if "reopen" not in request.POST:
        return _respond(request, case)
    with errors_to_message(request):
        for outcome in case.outcomes.standing():  # already gone on a double click
            if str(outcome.pk) == request.POST["reopen"]:
                reopen_decision(outcome, actor=request.user)
    return htmx_redirect(request, f"{case.get_absolute_url()}?{CHANGE}=1")


def _find(request: SignedInRequest, pk: int) -> DisclosureRequest:
    return cast(DisclosureRequest, find_open(request, prefetches.for_page(REQUESTS), "view_disclosurerequest", pk))


def _respond(request: SignedInRequest, case: DisclosureRequest) -> HttpResponse:
    if case.erased_on is None:
        prefetches.prefetch_page(case)
    may = panels.allowed_actions(request, case)
    context = {"case": case, "may": may}
    if case.erased_on is not None:
        return render(request, "disclosures/erased_request.html", context | panels.read(request, case, panels.ERASED))
    for action in may:  # cached so that a step need not load the request again
        remember(find_request, case, request, action, case.pk)
    for letter in prefetches.all_rows(case, "letters"):
        remember(stored_letter, letter, letter.pk)
    if rules.may(request.user, "view_request_outcome"):
        return RequestCasePage(request, case, may).respond()
    own = panels.read(request, case, panels.SUMMARY)  # a department sees nothing of the decision
    steps = department_steps(own["referrals"], case.status == RequestStatus.OPEN)
    return render(request, "disclosures/request.html", context | own | {"steps": steps})


class RequestCasePage(CasePage[Letter]):
    advance_route, template_name = "advance_request", "disclosures/request.html"
    kind, parameter, offers_issued = LETTERS, "letter", True
    link_to = staticmethod(other_actions.link_to)

    def get_steps(self) -> list[Step]:
        today, draft = timezone.localdate(), draft_of(self.case)
        self.progress = RequestProgress(self.case, self.may, today)
        self.papers, self.may_issue = self.progress.letters, "issue_letter" in self.may
        steps, change = steps_of(self.case, self.may, today), self.progress.button("変更", "decide_request")
        self.is_appealed = blocking_step(one for one in steps if one.code == StepCode.APPEAL) is not None
        self.wait = current_wait(steps)
        is_asked = CHANGE in self.query and (draft or KIND in self.query) and self.asked in (None, letter_of(draft))
        if is_asked and change and self.query.get("step", change.url) == change.url:
            step = next((one for one in steps if one.code in _DECIDING), Step("決定案の変更", paper=letter_of(draft)))
            return with_next_step(steps, step, change)
        for _, term, url in self.unusual:
            if url == self.query.get(_OPEN) and Route.of(url).name in _RECEIPTS:
                return with_next_step(steps, Step(term), Button(term, url))
        is_dismissed = draft and draft.kind == OutcomeKind.DISMISSED  # a dismissal waits for no other step
        steps = sorted(steps, key=lambda one: one.is_open and one.code not in _DECIDING) if is_dismissed else steps
        return without_barred_sending(self.with_paper(steps) or self._with_decision_in_place(steps))

    def _with_decision_in_place(self, steps: list[Step]) -> list[Step]:
        """Return the steps with the decision's button opening its form on this page, if the copy leads."""
        now = current_step(steps)
        if now is None or now.code != StepCode.COPY:
            return steps
        url = f"{self.case.get_absolute_url()}?{CHANGE}=1&{KIND}="
        return [
            replace(step, button=Button(step.button.label, url))
            if step.code == StepCode.DECIDE and step.button
            else step
            for step in steps
        ]

    def form_step(self, step: Step, button: Button) -> FormStep | None:
        name, letter = Route.of(button.url).name, step.paper
        if name == "execute_disclosure":
            return self.step_at(button.url, ExecuteAndClose)
        is_draft = letter and letter.status == PaperStatus.DRAFT
        if not (is_draft or name in ("decide_request", "draft_letter")):
            return super().form_step(step, button)
        decides = name == "decide_request" or bool(letter and letter == letter_of(draft_of(self.case)))
        if letter and not (CHANGE in self.query or _is_being_written(letter, decides=decides)):
            return self.step_at(self.issue_url(letter))
        self.query[CHANGE] = "1"
        day = date.fromisoformat(str(button.fields.get("paper_day", self.progress.today)))
        given = {"stored": letter, "about": button.fields.get("about"), "paper_day": day, "decides": decides}
        url = reverse("decide_request" if decides else "draft_letter", args=[self.case.pk])
        step_class = AppealLetterStep if step.code == StepCode.APPEAL else LetterStep
        return self.step_at(url, step_class, object=self.case, **given)

    def page_context(self, steps: list[Step], shown: dict[str, Any]) -> dict[str, Any]:
        case, is_writing = self.case, isinstance(shown.get("view"), LetterStep)
        context = panels.read(self.request, case, (*panels.SUMMARY, *panels.COURSE)) | {"case": case, "may": self.may}
        asked = {"subject": context["subject"] and current_subject_text(case)}
        body = render_to_string("disclosures/desk/_summary.html", context | asked)
        now = current_step(steps)
        changeable = filter(is_changeable, reversed(self.progress.outcomes) if "remove_outcome" in self.may else ())
        return context | self._beside(steps, shown) | {
            "steps": with_paper_steps([step for step in steps if step.is_open or step.done], shown.get("view")),
            "paper_state": paper_state(steps),
            "summary": body,
            "bends": [(*words, self._opened(url)) for *words, url in self.unusual],
            "tab": self.request.GET.get("tab", ""),
            "sees_course": True,
            "wait": self.wait,
            "is_appealed": self.is_appealed and case.status != RequestStatus.OPEN,
            "offers_change": "decide_request" in self.may and draft_of(case) and not is_writing,
            "changeable": next(changeable, None),
            "issued": self.issued,
            "encloses_cost": "print_cost_notice" in self.may and _encloses_cost(now.paper if now else None),
            "next_approval": None if shown else next(iter(self.waiting), None),
        }  # fmt: skip

    @property
    def issued(self) -> Letter | None:
        """The letter selected in the query string if it is issued, else None."""
        return self.asked if self.asked and self.asked.status == PaperStatus.ISSUED else None

    def _opened(self, url: str) -> str:
        return f"{self.case.get_absolute_url()}?{_OPEN}={url}" if Route.of(url).name in _RECEIPTS else url

    @cached_property
    def unusual(self) -> list[tuple[str, str, str]]:
        barred = other_actions.DEADLINE_ACTIONS if is_decided_in_full(self.case) else ()
        found = list(
            self.bends([one for one in other_actions.OTHER_ACTIONS if one.action not in barred], self.progress)
        )
        if "decide_request" in self.may and OutcomeKind.DISMISSED in outcomes_of(self.case):
            url = f"{self.case.get_absolute_url()}?{CHANGE}=1&{KIND}={OutcomeKind.DISMISSED}"
            found.append(("補正がされないなど、請求が不適法である", "却下", url))
        return found

    def _beside(self, steps: list[Step], shown: dict[str, Any]) -> dict[str, object]:
        """Return the template context for the letter shown beside the form, and log the access.

        This is the current step's letter, or else an issued one that the user selected, or else the `offered_letter`.
        """
        if "view_letter" not in self.may or self.is_standby:
            return {}
        own = now.paper if (now := current_step(steps)) else None
        if "fragment" in shown or "why" in shown:  # the step has logged the access itself
            return {"has_paper": True, "letter": own, "paper": shown.get("fragment"), "why": shown.get("why", "")}
        letter: Any = own or self.issued or offered_letter(self.case, self.papers)
        if letter is None:
            return {}
        title = step.name if (step := blocking_step(steps)) else "処理の経過"
        note_visit(self.case, purpose=f"{letter.get_kind_display()}の表示（{title}）", actor=self.request.user)
        letter.opened_words = decrypt_letter(letter)
        paper = LETTERS.page(letter, {}) if letter.status == PaperStatus.DRAFT else sheet_html(SHEET, letter)
        return {"has_paper": True, "letter": letter, "paper": paper}


def _encloses_cost(letter: Letter | None) -> bool:
    """Return whether the letter is an issued, unsent decision notice that grants copies by post, which need prepayment.

    A notice that follows an appeal does not count.
    """
    if not (letter and letter.kind == LetterKind.DECISION and letter.stage == Status.ISSUED) or letter.appeal_id:
        return False
    is_granted = letter.outcome is not None and letter.outcome.kind in SHOWING and letter.outcome.is_as_wished
    return bool(is_granted and letter.case.wished_method == Method.SENDING)


def _is_being_written(letter: Letter, *, decides: bool) -> bool:
    """Return whether a draft letter should open in the editor, because it has gaps or is yet to be submitted.

    Otherwise its next step is issuing. The issue page also explains an outdated letter, except for a draft decision,
    whose letter the editor updates.
    """
    words = decrypt_letter(letter)
    standing = ApprovalState.of(LETTERS, letter)
    if why_outdated(letter, words) or (not decides and why_barred(letter.case, letter.kind)):
        return decides
    is_to_submit = (standing.may_submit and not standing.may_record) or letter.stage == Approval.RETURNED
    return is_to_submit or bool(gaps_to_mend(letter, words))
