"""The base class of case pages, which show the form of a case's next step inline.

The case's documents are also approved and issued there. A step is declared once, as the `FormStep` of its route. The
step's own page and the case page both take the object, form and service from there. Each app defines its case's steps,
and which of them use a different form on the case page.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, partial
from typing import Any, ClassVar, NamedTuple, TypeGuard
from urllib.parse import urlencode

from django.contrib import messages
from django.db import connection
from django.db.models import Model
from django.http import HttpResponse
from django.shortcuts import render
from django.template.loader import render_to_string
from django.urls import reverse

from nerima_core.common import submitted_input
from nerima_core.dispatches.kinds import PaperKind
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.locks import cache_draft_dispatch
from nerima_core.dispatches.views.actions import DISPATCHES
from nerima_core.history.errors import StalePage
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.web.error_handling import errors_to_message
from nerima_core.web.routes import Route
from nerima_core.web.service_views import FormStep
from nerima_core.web.steps import Button, Step, StepLink, current_step

_NAMING = ("about", "kind", "law")  # the button fields that identify which document it drafts
CHANGE = "change"  # query parameter: show a document's edit form, even if it is ready for approval or issue
EVENT = "event"  # query parameter: URL of the form that records a pending event
_STALE_STEP_MESSAGE = "画面を開いた後に、内容または手順が変わりました。保存していません。現在の手順を確認してください。"


class OtherAction(NamedTuple):
    """An action outside a case's usual steps, listed on the case page under 「事情が変わったとき」.

    `sentence` says what has happened in everyday words, and `term` is the official term. `when` takes the case's
    progress and returns whether the action is available. For a route that takes a row it returns the rows, each of
    which gets a link.
    """

    action: str
    sentence: str
    term: str
    when: Callable[[Any], bool | Iterable[Model]] = lambda now: True
    query: str = ""


@dataclass
class CasePage[Paper: Any]:
    """The page of one disclosure request or incident, with its next step's form inline. Serves one HTTP request.

    may            the actions that the user may take on `case`
    advance_route  the URL name to which the page's forms post
    parameter      the query parameter that selects one of `papers`, the case's documents
    offers_issued  whether a document always stays selected after its issue, and not only until it is sent
    """

    request: SignedInRequest
    case: Any
    may: Collection[str]
    papers: Sequence[Paper] = ()
    may_issue: bool = False

    advance_route: ClassVar[str]
    template_name: ClassVar[str]
    kind: ClassVar[PaperKind]
    parameter: ClassVar[str]
    offers_issued: ClassVar[bool] = False
    link_to: ClassVar[Any]  # returns the name and the URL for a row of an `OtherAction`

    def get_steps(self) -> list[Step]:
        raise NotImplementedError

    def page_context(self, steps: list[Step], shown: dict[str, Any]) -> dict[str, Any]:
        """Return the case page's template context.

        `shown` is the context of the next step's form; it is empty if that step shows only its button.
        """
        raise NotImplementedError

    def form_step(self, step: Step, button: Button) -> FormStep | None:
        """Return the form view to show inline in place of the next step's button, or None to keep the button."""
        return None if button.post else self.step_at(button.url)

    def step_at(self, url: str, kind: type[FormStep] | None = None, **attributes: object) -> FormStep | None:
        """Instantiate the `FormStep` view that serves `url`, or `kind` in its place; None if it is no FormStep."""
        route = Route.of(url)
        kind = kind or getattr(route.match.func, "view_class", None)
        if kind is None or not issubclass(kind, FormStep):
            return None
        attributes |= getattr(route.match.func, "view_initkwargs", {})
        return kind(request=self.request, route=route, kwargs=route.match.kwargs, **attributes)

    def key_of(self, button: Button) -> str:
        """Return the key that identifies a step's button, by which a POST says which step its page showed."""
        return " ".join([button.url, *(str(button.fields[name]) for name in _NAMING if name in button.fields)])

    @cached_property
    def query(self) -> dict[str, str]:
        """The request's query parameters, except "tab", which are passed on in the inline form's URL."""
        return {name: str(text) for name, text in self.request.GET.items() if name != "tab"}

    @cached_property
    def asked(self) -> Paper | None:
        return next((one for one in self.papers if str(one.pk) == self.request.GET.get(self.parameter)), None)

    @cached_property
    def waiting(self) -> list[Dispatch]:
        """The dispatches that await this user's approval, across all cases."""
        if not rules.may(self.request.user, "approve_dispatch"):
            return []
        rows = DISPATCHES.to_approve().exclude(requested_by=self.request.user).order_by("pk")
        permitted = rules.permitted(rows, self.request.user, "approve_dispatch")
        return [
            cache_draft_dispatch(dispatch) if dispatch.status == Status.DRAFT else dispatch for dispatch in permitted
        ]

    def with_paper(self, steps: list[Step]) -> list[Step] | None:
        """Return `steps` with a document's approval, issue or sending as the next step; None if none applies.

        An approval that awaits the user takes priority. Issue and sending apply to the document that the URL selects.
        """
        own = {(self.kind.code, one.pk): one for one in ([self.asked] if self.asked else self.papers)}
        if one := next((one for one in self.waiting if (one.kind, one.row) in own), None):
            paper, button = own[one.kind, one.row], Button("決裁", reverse("approve_dispatch", args=[one.pk]))
        elif self.may_issue and self.asked and self.asked.status == PaperStatus.DRAFT:
            paper, button = self.asked, Button("発出", self.issue_url(self.asked))
        elif self._is_to_send(self.asked):
            paper = self.asked
            button = Button("送付を登録", reverse("record_sending", args=[paper.dispatch_key]))
        else:
            return None
        step = next((one for one in steps if one.is_open and one.paper == paper), None)
        return with_next_step(steps, step or Step(paper.get_kind_display(), paper=paper), button)

    def _is_to_send(self, paper: Paper | None) -> TypeGuard[Paper]:
        return paper is not None and paper.stage == Status.ISSUED and rules.may(self.request.user, "record_sending")

    def _approval_step(self, button: Button) -> FormStep | None:
        waiting = (one for one in self.waiting if reverse("approve_dispatch", args=[one.pk]) == button.url)
        return next((self.step_at(button.url, object=one) for one in waiting), None)

    def issue_url(self, paper: Paper) -> str:
        return reverse(self.kind.action, args=[self.case.pk, paper.pk])

    def paper_url(self, paper: Paper) -> str:
        return f"{self.case.get_absolute_url()}?{self.parameter}={paper.pk}"

    def _url_after(self, step: Step) -> str:
        """Return the case page URL to redirect to after `step`, with or without the step's document selected.

        It stays selected only for a user who may issue it, and only if it is a draft that the URL had selected, or is
        issued but unsent (or just issued, with `offers_issued`).
        """
        if _is_draft(step) and self.may_issue:
            paper = self.kind.get(step.paper.pk)
            if paper.status == PaperStatus.DRAFT:
                stays_open = self.asked is not None
            else:
                stays_open = self.offers_issued or paper.stage == Status.ISSUED
            if stays_open:
                return self.paper_url(paper)
        return str(self.case.get_absolute_url())

    def _listed(self, step: Step) -> Step:
        """Return `step` for the page's list of steps, with its links changed to open on this case page.

        This affects the button for a draft document, and the links for recording an event that the step waits for.
        """
        if step.wait and step.is_open:
            return self._with_events_in_place(step)
        if step.button and _is_draft(step):
            return replace(step, button=Button(step.button.label, self.paper_url(step.paper)))
        return step

    def _event_url(self, url: str) -> str:
        if self.is_standby or self.step_at(url) is None:
            return url
        return f"{self.case.get_absolute_url()}?{urlencode({EVENT: url}, safe='/')}"

    def _with_events_in_place(self, step: Step) -> Step:
        if step.wait is None:
            return step
        button = step.button
        if button and not button.post:
            button = replace(button, url=self._event_url(button.url))
        events = [StepLink(event.label, self._event_url(event.url)) for event in step.wait.events]
        return replace(step, button=button, wait=replace(step.wait, events=events))

    def _with_event(self, steps: list[Step]) -> list[Step]:
        """Return `steps`, with a waiting step made the next step if the URL selects one of its buttons.

        Such a button records something that the case awaits from outside, such as the requester's visit.
        """
        url = self.query.get(EVENT)
        for step in steps:
            if step.wait is None or not step.is_open:
                continue
            offered = [(event.label, Button(event.label, event.url)) for event in step.wait.events]
            if step.button:
                offered.append((step.title, step.button))
            for title, button in offered:
                if button.url == url:
                    opened = replace(step, title=title, wait=None)
                    return with_next_step([opened if other is step else other for other in steps], opened, button)
        self.query.pop(EVENT, None)
        return steps

    @property
    def is_standby(self) -> bool:
        """Whether the database is a read-only standby, on which no access can be logged and no form can be saved."""
        return bool(getattr(connection, "is_read_only", False))

    def bends(self, table: Sequence[OtherAction], progress: object) -> Iterator[tuple[str, str, str]]:
        """Yield (description, official term, URL) for each out-of-sequence action in `table` that the user can take
        now.
        """
        for action, sentence, term, when, query in table:
            rows = action in self.may and when(progress)
            if rows is True:
                yield sentence, term, reverse(action, args=[self.case.pk]) + query
            for name, url in () if isinstance(rows, bool) else (self.link_to(action, row) for row in rows):
                yield sentence, f"{term}（{name}）", url + query

    def respond(self) -> HttpResponse:
        """Render the case page, or process a POST of its inline form.

        Success gives a 303, which htmx follows in place, and invalid input a 422. A stale form gives a 409 (422 for
        htmx), or a 303 to the case page if there is no input to show again.
        """
        request = self.request
        steps = self._with_event(self.get_steps())
        shown: dict[str, Any] | None = {}
        if (now := current_step(steps)) and now.button and now.wait is None and not self.is_standby:
            key = self.query["step"] = self.key_of(now.button)
            with errors_to_message(request):  # an error in building the form must not hide the case
                is_same = request.method != "POST" or request.GET.get("step") == key
                if is_same and (step := self._approval_step(now.button) or self.form_step(now, now.button)):
                    shown = step.new_sections.run(partial(self._work, step), lambda left: left is None)
                    if shown is None:
                        return HttpResponse(status=303, headers={"Location": step.desk_url or self._url_after(now)})
        shown, status, typed = shown or {}, 200, []
        if request.method == "POST" and not shown:
            messages.error(request, _STALE_STEP_MESSAGE)
            if not (typed := submitted_input.typed_in(request.POST) if submitted_input.FIELD in request.POST else []):
                return HttpResponse(status=303, headers={"Location": self.case.get_absolute_url()})
        if typed or shown.get("stale_page"):
            status = 422 if request.headers.get("HX-Request") else 409  # htmx would not show a 409
        elif self._is_submission:
            status = 422
        present = now and self._with_events_in_place(replace(now, body=shown.get("body", "")))
        steps = [present if present and listed is now else self._listed(listed) for listed in steps]
        context = {"may": self.may, "steps": steps, "typed": typed} | self.page_context(steps, shown)
        return render(request, self.template_name, context, status=status)

    @property
    def _is_submission(self) -> bool:
        return self.request.method == "POST" and "preview" not in self.request.POST

    def _work(self, step: FormStep) -> dict[str, Any] | None:
        """Run the step's form: save a valid submission and return None, or else return the form's template context.

        The context has the rendered form as `body`.
        """
        step.object = step.object or step.get_object()
        try:
            step.prepare()
        except StalePage as stale:
            step.stale = stale
        form = None if step.stale else step.get_form()
        if form is not None and self._is_submission and step.validate(form):
            with step.refusals_in(form):
                step.finish(step.take(form))
                return None
        form = step.renewed_form() if step.stale else form
        query = urlencode(self.query, safe="/")
        posts_to = f"{reverse(self.advance_route, args=[self.case.pk])}?{query}"
        context = step.get_context_data(form=form, stale_page=step.stale, inline=posts_to, route=step.route)
        if EVENT in self.query:
            context["wait_url"] = self.case.get_absolute_url()
        if not self._is_submission:  # show no errors before the form is really submitted
            context["form"].errors.clear()
        return context | {"body": render_to_string(step.template_name, context, self.request)}


def _is_draft(step: Step) -> bool:
    return bool(step.paper and step.paper.status == PaperStatus.DRAFT)


def with_next_step(steps: list[Step], step: Step, button: Button) -> list[Step]:
    """Return `steps` with `step`, given `button`, as the only next step; all the others become optional.

    `step` is inserted if it is not in the list.
    """
    first = replace(step, button=button, optional=False)
    led = [first if one is step else replace(one, optional=True) for one in steps]
    if step not in steps:
        led.insert(next((at for at, one in enumerate(steps) if one.is_open), len(steps)), first)
    return led
