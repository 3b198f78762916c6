"""Builds the note, button and links of a case's step while its document is between draft and sending."""

from dataclasses import replace
from typing import Any

from django.urls import reverse

from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import LAPSED, UNDELIVERED, Approval, Mode, Status, approval_mode
from nerima_core.dispatches.services.approvals import present_stage
from nerima_core.dispatches.services.locks import dispatch_for_draft
from nerima_core.web.steps import Button, Step, StepLink

UNDER_WAY = (Approval.REQUESTED, Approval.RETURNED, Approval.APPROVED, LAPSED, Status.ISSUED, UNDELIVERED)
SUBMIT = "submit_for_approval"  # form name of the "request approval" (決裁依頼) button
AS_OFFERED = "as_offered"  # button value outside the issue page: use that page's initial values
# It is true whether the approval had been given or only requested.
LAPSED_NOTE = "決裁を依頼した後に宛先または内容が変わったため、改めて依頼が必要です。"


def awaits_request(kind: str, row: Any) -> bool:
    """Return whether the draft needs approval in the application and has no approval state yet.

    This is False for a returned draft, which the drafter must review before requesting approval again.
    """
    return approval_mode() == Mode.IN_APPLICATION and not dispatch_for_draft(kinds.get(kind), row).approval


def with_approval_request_button(step: Step, issue_url: str, label: str = "決裁依頼", **fields: object) -> Step:
    """Return `step` with a button that requests approval directly, without opening the issue page first.

    A step that has no button is returned unchanged.
    """
    if step.button is None:
        return step
    button = Button(label, issue_url, post=True, fields={SUBMIT: AS_OFFERED, **fields}, only_asks=True)
    return replace(step, button=button, links=[StepLink("決裁依頼の前に内容を確認", issue_url), *step.links])


def paper_step(
    step: Step, stage: str, dispatch: int | None, *, paper: str, url: str, issue_url: str, verb: str = "発出"
) -> Step:
    """Return a case's checklist `step` with the note, button and links for how far its outgoing document has got.

    `stage` is one of `UNDER_WAY`, such as awaiting approval, or issued but unsent. With an empty `issue_url`, the step
    is read-only and has no button.
    """
    if present_stage(stage, dispatch) == LAPSED:
        button = Button("変更された内容を確認", issue_url) if issue_url else None
        return replace(step, note=f"{step.note}{LAPSED_NOTE}", button=button)
    if stage == Approval.REQUESTED:
        links = [StepLink(f"{paper}を表示", issue_url)] if issue_url else []
        return replace(step, note=f"{step.note}決裁待ちです。", links=[*links, *step.links], button=None)
    if stage == Approval.RETURNED:
        note, button = "差し戻されました。", Button("差戻しの内容を確認", url)
    elif stage == UNDELIVERED:
        note, button = "返戻されました。宛先を確認して、改めて送付します。", Button("返戻された書類を表示", url)
    elif stage == Approval.APPROVED:
        note, button = "決裁済みです。", Button(f"{paper}を{verb}", issue_url)
    else:
        note, button = (
            "発出済みで、送付が未登録です。",
            Button("送付を登録", reverse("record_sending", args=[dispatch])),
        )
        step = replace(step, links=[StepLink(f"{paper}を表示", url), *step.links] if issue_url else step.links)
    return replace(step, note=f"{step.note}{note}", button=button if issue_url else None)
