"""The desk of a case whose steps send papers: each is written, approved and issued there."""

from collections.abc import Sequence
from dataclasses import replace
from functools import cached_property
from typing import Any, ClassVar, Generic, TypeVar

from django.urls import reverse

from dispatches.kinds import PaperKind
from dispatches.models import Dispatch
from dispatches.papers import PaperStatus
from dispatches.views.actions import DISPATCHES
from organization import rules
from web.desk import Desk
from web.editing import FormStep
from web.routes import Route
from web.steps import Button, Step

Paper = TypeVar("Paper", bound=Any)
_NAMING = ("about", "kind", "law")  # the fields of a button that say which paper it drafts


class PaperDesk(Desk, Generic[Paper]):
    """`parameter` of the query asks for one of the `papers`: also after its issue, with `offers_issued`."""

    kind: ClassVar[PaperKind]
    parameter: ClassVar[str]
    papers: Sequence[Paper]
    may_issue: bool
    offers_issued = False

    @cached_property
    def asked(self) -> Paper | None:
        return next((one for one in self.papers if str(one.pk) == self.request.GET.get(self.parameter)), None)

    @cached_property
    def waiting(self) -> list[Dispatch]:
        """All that the user has to approve, of whichever case."""
        rows = DISPATCHES.to_approve().exclude(requested_by=self.request.user).order_by("pk")
        return list(rules.permitted(rows, self.request.user, "approve_dispatch"))

    def with_paper(self, steps: list[Step]) -> list[Step] | None:
        """With the approval that waits for the user, or the draft that a link has led to, as the next step."""
        own = {(self.kind.code, one.pk): one for one in ([self.asked] if self.asked else self.papers)}
        if one := next((one for one in self.waiting if (one.kind, one.row) in own), None):
            paper, button = own[one.kind, one.row], Button("決裁", reverse("approve_dispatch", args=[one.pk]))
        elif self.may_issue and self.asked and self.asked.status == PaperStatus.DRAFT:
            paper, button = self.asked, Button("発出", self.issue_url(self.asked))
        else:
            return None
        step = next((one for one in steps if one.is_open and one.paper == paper), None)
        return leading(steps, step or Step(paper.get_kind_display(), paper=paper), button)

    def form_step(self, step: Step, button: Button) -> FormStep | None:
        route = Route.of(button.url)
        if route.name != "approve_dispatch":
            return super().form_step(step, button)
        return self.step_at(button.url, object=next(one for one in self.waiting if one.pk == route.match.kwargs["pk"]))

    def issue_url(self, paper: Paper) -> str:
        return reverse(self.kind.action, args=[self.case.pk, paper.pk])

    def paper_url(self, paper: Paper) -> str:
        return f"{self.case.get_absolute_url()}?{self.parameter}={paper.pk}"

    def url_after(self, step: Step) -> str:
        """A draft that was asked for stays open for its writer; an approver goes on to the next."""
        if _is_draft(step) and self.may_issue:
            is_issued = self.kind.get(step.paper.pk).status != PaperStatus.DRAFT
            if self.offers_issued if is_issued else self.asked:
                return self.paper_url(step.paper)
        return super().url_after(step)

    def listed(self, step: Step) -> Step:
        """The button of a later step's draft opens it here."""
        if step.button and _is_draft(step):
            return replace(step, button=Button(step.button.label, self.paper_url(step.paper)))
        return step

    def key_of(self, button: Button) -> str:
        return " ".join([button.url, *(str(button.fields[name]) for name in _NAMING if name in button.fields)])


def _is_draft(step: Step) -> bool:
    return bool(step.paper and step.paper.status == PaperStatus.DRAFT)


def leading(steps: list[Step], step: Step, button: Button) -> list[Step]:
    """With `step`, which may be a new one, as the only next step."""
    first = replace(step, button=button, optional=False)
    led = [first if one is step else replace(one, optional=True) for one in steps]
    if step not in steps:
        led.insert(next((at for at, one in enumerate(steps) if one.is_open), len(steps)), first)
    return led
