"""What a step of a case shows while its paper is between draft and sending."""

from dataclasses import replace

from django.urls import reverse

from dispatches.models import Approval, Status
from web.steps import Button, Link, Step

UNDER_WAY = (Approval.REQUESTED, Approval.RETURNED, Approval.APPROVED, Status.ISSUED)


def paper_step(
    step: Step, stage: str, dispatch: int | None, *, paper: str, url: str, issue_url: str, verb: str = "発出"
) -> Step:
    """`step` for a paper in a stage of UNDER_WAY. Without `issue_url` the reader only watches."""
    if stage == Approval.REQUESTED:
        links = [Link(f"{paper}を表示", issue_url)] if issue_url else []
        return replace(step, note=f"{step.note}決裁待ちです。", links=[*links, *step.links], button=None)
    if stage == Approval.RETURNED:
        note, button = "差し戻されました。", Button("差戻しの内容を確認", url)
    elif stage == Approval.APPROVED:
        note, button = "決裁済みです。", Button(f"{paper}を{verb}", issue_url)
    else:
        note, button = (
            "発出済みで、送付が未登録です。",
            Button("送付を登録", reverse("record_sending", args=[dispatch])),
        )
        step = replace(step, links=[Link(f"{paper}を表示", url), *step.links] if issue_url else step.links)
    return replace(step, note=f"{step.note}{note}", button=button if issue_url else None)
