"""Which form the next step shows at the desk: that of its paper, or of the step's own view (web.inline_steps)."""

from copy import copy
from typing import NamedTuple
from urllib.parse import urlsplit
from uuid import UUID

from django.http import QueryDict
from django.template.loader import render_to_string
from django.urls import reverse

from dispatches.models import Approval
from dispatches.services.approvals import Standing
from incidents.cases.steps import Progress
from incidents.desk.paper_form import WritePaperView
from incidents.models import Statement, StatementStatus
from incidents.publication.wording import FOR_OUTSIDE, is_worded
from incidents.statements.checks import missing_parts
from incidents.statements.paper_kind import STATEMENTS
from incidents.statements.services import compose_statement
from incidents.statements.views import IssueStatementView
from organization.http import SignedInRequest
from web import inline_steps
from web.inline_steps import InlineResult
from web.routes import Route
from web.steps import Button

CHANGE = "change"  # in the desk's query: the paper's form, also where it is ready for its 決裁 or issue
_IN_PLACE = (
    "edit_incident", "decide_publication", "publish_incident", "record_sending", "approve_dispatch", "close_incident",
    "reopen_incident",
)  # fmt: skip
_ONE_CLICK = ("answer_duties", "decide_publication")


class Embedded(NamedTuple):
    """What a step shows; without a form it keeps its button. `preview`: the paper as it is being written."""

    form: InlineResult = InlineResult()
    statement: Statement | None = None
    preview: str = ""


def paper_of(button: Button, progress: Progress) -> Statement | None:
    """The stored paper that a step's button is about."""
    route = Route.of(button.url)
    if route.name in ("approve_dispatch", "record_sending"):
        return next((row for row in progress.statements if row.dispatch_key == route.match.kwargs["pk"]), None)
    return next((row for row in progress.statements if row.pk == route.match.kwargs.get("number")), None)


def embed(request: SignedInRequest, progress: Progress, button: Button, posts_to: str, token: UUID) -> Embedded:
    """Respond to `request` as the page behind `button` would. `token`: of a new draft."""
    route, row = Route.of(button.url), paper_of(button, progress)
    if route.name == "draft_statement":
        kind, law = str(button.fields["kind"]), str(button.fields["law"])
        row = compose_statement(progress.incident, kind=kind, law=law, paper_day=progress.duties.day)
    if row and row.status == StatementStatus.DRAFT and route.name != "approve_dispatch":
        return _paper_form(request, row, posts_to, token)
    if button.post and route.name in _ONE_CLICK and request.method != "POST":
        context = {"button": button, "inline": posts_to}
        return Embedded(InlineResult(render_to_string("incidents/desk/_button.html", context, request)))
    if route.name not in (_ONE_CLICK if button.post else _IN_PLACE):
        return Embedded(statement=row)
    own = copy(request)
    own.GET = QueryDict(urlsplit(button.url).query)
    return Embedded(inline_steps.run(own, route, posts_to), row)


def _paper_form(request: SignedInRequest, row: Statement, posts_to: str, token: UUID) -> Embedded:
    standing = Standing.of(STATEMENTS, row) if row.pk else None
    is_submitted = standing and standing.dispatch.approval
    if row.kind in FOR_OUTSIDE and not (is_worded(row.incident) or is_submitted):
        return Embedded(inline_steps.run(request, Route.of(reverse("word_incident", args=[row.incident_id])), posts_to))
    is_ready = standing and not (standing.dispatch.approval == Approval.RETURNED or missing_parts(row))
    is_ready = is_ready and CHANGE not in request.GET and not (standing and standing.changes)
    name = "issue_statement" if is_ready else "complete_statement"
    route = Route.of(reverse(name, args=[row.incident_id, row.pk or 0]))
    given = {"route": route, "statement": row, "extra_context": {"inline": posts_to, "route": route}}
    view = IssueStatementView(**given) if is_ready else WritePaperView(**given, token=token)
    view.setup(request, **route.match.kwargs)
    form = InlineResult.of(view.dispatch(request))  # type: ignore[arg-type]
    return Embedded(form, row, view.paper if isinstance(view, WritePaperView) else "")
