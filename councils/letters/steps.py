"""The workflow steps of a council letter, from drafting to publication."""

from dataclasses import replace

from django.urls import reverse

from councils.letters import blockers, letter_texts, queries
from councils.meetings.sections import PREPARATION, RESULTS
from councils.models import CouncilLetter
from nerima_core.common.publication import pending_note
from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import Status
from nerima_core.dispatches.services.approvals import ApprovalState
from nerima_core.dispatches.steps import UNDER_WAY, paper_step
from nerima_core.files.gate.queries import flagged_files
from nerima_core.history.fact_snapshots import REFRESH, summary
from nerima_core.web.steps import Button, Step, StepLink, current_step


def letter_steps(letter: CouncilLetter, *, with_publication: bool = True) -> list[Step]:
    """Return the letter's workflow steps for the secretariat; `[]` if it was dropped, replaced or cancelled."""
    if letter.stage in (Status.DROPPED, Status.REPLACED, Status.CANCELLED):
        return []
    steps = [_writing(letter)]
    if letter.is_opinion:
        steps.append(_confirmation(letter, is_next=steps[0].done))
    steps.append(_issue(letter, is_next=all(step.done for step in steps)))
    if letter.is_opinion and with_publication:
        steps.append(_publication(letter))
    return steps


def next_url(letter: CouncilLetter) -> str:
    """Return the URL of the letter's next step, or of its meeting if no step can be taken now.

    Return the letter's own URL if its text needs attention, or if it was dropped, replaced or cancelled.
    """
    letter = CouncilLetter.objects.with_dispatch().get(pk=letter.pk)
    steps = letter_steps(letter)
    if not steps or steps[0].is_open:
        return str(letter.get_absolute_url())  # The letter's page explains the problem.
    step = current_step(steps)
    if step is None or step.button is None:
        return meeting_url(letter)
    return step.button.url


def meeting_url(letter: CouncilLetter) -> str:
    item = letter_texts.source_item(letter) or letter.item
    return reverse(RESULTS if letter.is_opinion else PREPARATION, args=[item.meeting_id])


def _url(route: str, letter: CouncilLetter) -> str:
    return reverse(route, args=[letter.pk])


def _writing(letter: CouncilLetter) -> Step:
    step = Step(f"{letter.get_kind_display()}の作成")
    if not letter.is_draft:
        if not queries.outdated().filter(pk=letter.pk).exists():
            return replace(step, done=True)
        if not queries.items_of(letter.consultation).exists():
            label = f"{letter.get_kind_display()}の取消し"
            button = Button(label, reverse("cancel_dispatch", args=[letter.dispatch_key]))
            return Step("諮問の取下げの確認", note=blockers.OFF_THE_AGENDA, button=button)
        button = Button("訂正の書類を作成", reverse("correct_dispatch", args=[letter.dispatch_key]), post=True)
        if blockers.missing_source(letter):
            button = Button("会議の結果を確認", letter.item.meeting.get_absolute_url())
        return Step(f"{letter.get_kind_display()}の訂正", note=blockers.OUTDATED, button=button)
    if obstacle := blockers.missing_source(letter):
        button = Button("会議を表示", letter.item.meeting.get_absolute_url())
        return replace(step, note=f"{obstacle}不要になった下書きは、取りやめます。", button=button)
    if changes := ApprovalState.of(kinds.get(letter.PAPER_KIND), letter).changes:
        return replace(step, note=f"{summary(changes)}「{REFRESH}」を押してください。")
    if obstacle := blockers.unfinished_text(letter):
        return replace(step, note=obstacle, button=_finish_button(letter))
    for upload in flagged_files([letter.upload]):
        if upload.inspection.is_held:
            button = Button("検査の結果を確認", f"{upload.url}?next={letter.get_absolute_url()}")
            return replace(step, note=upload.summary, button=button)
    return replace(step, done=True)


def _finish_button(letter: CouncilLetter) -> Button:
    if blockers.needs_ground(letter):
        item = letter_texts.source_item(letter) or letter.item
        return Button("根拠を選択", reverse("choose_ground", args=[item.pk]))
    return Button("未記入の箇所を入力", _url("edit_council_letter", letter))


def _confirmation(letter: CouncilLetter, *, is_next: bool) -> Step:
    step = Step("会長の確認", note="下書きをPDFまたはWordで会長に示し、確認を受けます。")
    if letter.confirmed_on:
        return replace(step, done=True, note=f"{format_date(letter.confirmed_on)}　{letter.confirmed_by}")
    if is_next:
        return replace(step, button=Button("会長の確認を記録", _url("confirm_opinion", letter)))
    return step


def _issue(letter: CouncilLetter, *, is_next: bool) -> Step:
    step = Step("発出・送付")
    name = letter.get_kind_display()
    url = _url("issue_council_letter", letter)
    if letter.stage == Status.SENT and letter.sent_on:
        return replace(step, done=True, note=f"{format_date(letter.sent_on)}送付")
    if not is_next:
        return step
    if letter.stage in UNDER_WAY:
        page = url if letter.is_draft else letter.get_absolute_url()
        return paper_step(step, letter.stage, letter.dispatch_key, paper=name, url=page, issue_url=url)
    note = (
        "発出すると、担当課にお知らせが届きます。"
        if letter.is_opinion
        else "発出すると、閉会前の会議の資料に入ります。"
    )
    step = replace(step, note=note, button=Button(f"{name}を発出", url))
    standing = ApprovalState.of(kinds.get(letter.PAPER_KIND), letter)
    if standing.may_submit and not standing.may_record:
        return replace(step, button=Button("決裁依頼", url, only_asks=True))
    return step


def _publication(letter: CouncilLetter) -> Step:
    step = Step("答申書の公開")
    publication = getattr(letter, "publication", None)
    withhold = _url("withhold_opinion", letter)
    if publication and queries.published().filter(pk=letter.pk).exists():
        note = f"{format_date(publication.published_on)}公開{pending_note('public_opinion', publication.key)}"
        return replace(step, done=True, note=note)
    if obstacle := blockers.publication_blocker(letter):
        is_closed = queries.closed_items().filter(consultation=letter.consultation).exists()
        return replace(step, unneeded=is_closed, note=obstacle)
    step = replace(step, button=Button("確認して公開", _url("publish_opinion", letter)))
    if publication and publication.withheld_reason:
        return replace(step, optional=True, note=f"公開しない理由：{publication.withheld_reason}")
    return replace(step, note="会議要録と並べて公開します。", links=[StepLink("公開しない", withhold)])
