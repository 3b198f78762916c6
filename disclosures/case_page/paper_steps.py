"""Shows the issue and the sending of the case page's current letter as separate steps."""

from dataclasses import replace
from typing import NamedTuple

from django.urls import reverse

from disclosures.cases.steps.progress import day_text
from disclosures.models import LetterKind
from disclosures.redaction.page_references import why_unsendable
from nerima_core.dispatches.models import Approval, Status
from nerima_core.dispatches.views.actions import RecordSendingView
from nerima_core.dispatches.views.mixins import IssueMixin
from nerima_core.web.service_views import FormStep
from nerima_core.web.steps import Button, Step, current_step


class PaperState(NamedTuple):
    code: str
    label: str


_STATES: dict[str, PaperState] = {
    Approval.APPROVED: PaperState("decided", "決裁済"),
    Status.ISSUED: PaperState("waiting", "送付待ち"),
}


def paper_state(steps: list[Step]) -> PaperState | None:
    """Return the status badge of the current step's letter if it is approved or issued but unsent, else None."""
    step = current_step(steps)
    return _STATES.get(step.paper.stage) if step and step.paper else None


def without_barred_sending(steps: list[Step]) -> list[Step]:
    """Return a request's steps, with the current one changed to "cancel the letter" if that must not be sent.

    That is an issued, unsent letter that contains words which have since been blacked out.
    """
    step = current_step(steps)
    if step is None or step.paper is None or step.paper.stage != Status.ISSUED:
        return steps
    if not (why := why_unsendable(step.paper)):
        return steps
    button = Button("書類の取消し", reverse("cancel_dispatch", args=[step.paper.dispatch_key]))
    barred = replace(step, title=f"{step.paper.get_kind_display()}の取消し", note=why, button=button)
    return [barred if other is step else other for other in steps]


def with_paper_steps(steps: list[Step], view: FormStep | None) -> list[Step]:
    """Return the steps with the current letter's step split into issue (発出) and sending (送付).

    The steps are unchanged unless `view` is the form for issuing or for sending.
    """
    present = current_step(steps)
    if present is None or present.paper is None:
        return steps
    name = present.paper.get_kind_display()
    is_plain = present.paper.kind == LetterKind.DECISION and present.title == present.name
    named = replace(present, note="" if is_plain or present.title == name else present.title, links=[])
    if isinstance(view, IssueMixin) and view.standing.may_issue and not view.standing.may_submit:
        pair = [replace(named, title=f"{name}の発出", links=present.links), Step(f"{name}の送付")]
    elif isinstance(view, RecordSendingView) and present.paper.stage == Status.ISSUED:
        issued = Step(f"{name}の発出", done=True, note=day_text(present.paper.paper_day))
        pair = [issued, replace(named, title=f"{name}の送付")]
    else:
        return steps
    position = steps.index(present)
    return [*steps[:position], *pair, *steps[position + 1 :]]
