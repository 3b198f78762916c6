"""A request's steps after its decision, up to its erasure."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date, timedelta

from disclosures.appeals.current_decision import is_revoked
from disclosures.cases.open_points import shown_refusals
from disclosures.cases.services.closing import unfinished
from disclosures.cases.services.erasing import erasable_from
from disclosures.cases.steps.codes import StepCode
from disclosures.cases.steps.pending_events import RequestWait
from disclosures.cases.steps.progress import RequestProgress, day_text
from disclosures.decisions.outcomes import words_of
from disclosures.execution.corrections_and_suspensions import Remedy, remedies_of
from disclosures.execution.recipients import corrected_on, untold
from disclosures.execution.services.third_parties import is_told
from disclosures.kinds import RequestKind
from disclosures.letters.validation import why_barred
from disclosures.models import ENDINGS, LetterKind, Outcome, OutcomeKind, Referral
from disclosures.models.requests import DisclosureRequest
from nerima_core.dispatches.models import Status
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.web.steps import Step, StepLink

_TIME_TO_REMEDY = timedelta(days=7)
_SENT_STAGES = (Status.SENT, Status.REPLACED)


def notices(progress: RequestProgress) -> Iterator[Step]:
    """Yield the steps for sending the letters that announce each decision on a disclosure request.

    They go to a body that takes over the request, to the requester, and to third parties who objected. Unfinished ones
    are left out once the request is closed or has lapsed. Also yields a step to cancel each unsent letter that is
    barred because the request has lapsed.
    """
    decisions = [row for row in progress.outcomes if row.kind not in ENDINGS]
    if not decisions and progress.is_open:
        yield Step("決定の通知", code=StepCode.NOTICE)
    for outcome in decisions:
        is_owed = not progress.is_closed and progress.case.lapsed_on is None
        for step in _notices_of(progress, outcome, is_one_of_several=len(decisions) > 1):
            if step.done or is_owed:
                yield step
    for letter in progress.letters:
        if letter.stage not in _SENT_STAGES and (why := why_barred(progress.case, letter.kind)):
            paper, undo = ("下書き", "取りやめ") if letter.status == PaperStatus.DRAFT else ("書類", "取消し")
            button = progress.button(f"{paper}を確認", "view_letter", letter.pk)
            yield Step(f"{paper}の{undo}（{letter.get_kind_display()}）", note=why, button=button)


def _notices_of(progress: RequestProgress, outcome: Outcome, *, is_one_of_several: bool) -> Iterator[Step]:
    for subject in progress.subjects(LetterKind.TRANSFER, outcome=outcome):
        step = progress.letter_step("移送先への送付", subject, paper="移送書", note=outcome.transferred_to)
        if step.done or outcome.notified_on is None:
            yield step
    title = "移送の通知" if outcome.kind == OutcomeKind.TRANSFERRED else "決定の通知"
    title = f"{title}（{words_of(outcome)}）" if is_one_of_several else title
    links = progress.links("通知日のみ登録", "notify_outcome", outcome.pk)
    for subject in progress.subjects(LetterKind.DECISION, outcome=outcome, appeal=None):
        if outcome.notified_on or not is_revoked(outcome):
            step = progress.letter_step(title, subject, told_on=outcome.notified_on, links=links)
            yield replace(step, code=StepCode.NOTICE)
    for subject in progress.subjects(LetterKind.THIRD_PARTY_TOLD, outcome=outcome):
        if (party := subject.third_party) is not None:
            yield progress.letter_step(
                "反対した第三者への通知",
                subject,
                told_on=party.told_on if is_told(party, outcome) else None,
                note=f"{subject.words}。決定後直ちに通知します（法第86条第3項）。",
                links=progress.links("通知日のみ登録", "tell_third_party", party.pk),
            )


def recipients(progress: RequestProgress) -> Iterator[Step]:
    """Yield the steps for carrying out a granted correction or suspension, then for notifying the data's recipients.

    Recipients are notified (提供先への通知) only of a correction.
    """
    case, title = progress.case, "提供先への通知"
    remedies = remedies_of(case) if progress.has_outcome_or_appeal else []
    yield from (_remedy(progress, one) for one in remedies if one.is_owed or one.holder.remedied_on)
    if any(one.is_owed for one in remedies):
        return
    is_corrected = progress.has_outcome_or_appeal and corrected_on(case) is not None
    is_early = is_corrected and not (case.lapsed_on or any(row.notified_on for row in progress.outcomes))
    if is_early or not is_corrected:
        if is_early or (case.kind == RequestKind.CORRECTION and progress.is_open):
            yield Step(title, note="訂正を実施した後に、提供先を確認して通知します。")
        return
    listed = case.recipient_notices.standing()
    owed = list(listed.filter(untold()))
    for row in owed:
        note = (
            "通知の後に訂正した内容を、改めて通知します。"
            if row.notified_on
            else "通知日または通知しない理由を登録します。"
        )
        step = Step(f"{title}（{row.name}）", note=note, button=progress.button("通知を登録", "tell_recipient", row.pk))
        links = progress.links("通知日のみ、または通知しない理由を登録", "tell_recipient", row.pk)
        for subject in progress.subjects(LetterKind.OWN, recipient=row)[:1]:
            step = progress.letter_step(step.title, subject, paper_day=row.notified_on and progress.today, links=links)
        yield step
    if not owed:
        is_done = listed.exists()
        yield Step(
            title,
            done=is_done,
            optional=progress.is_closed and not shown_refusals(case),
            note="" if is_done else "訂正した情報の提供先を確認します。",
            button=progress.button("提供先を追加" if is_done else "提供先を確認", "list_recipients"),
        )


def _remedy(progress: RequestProgress, remedy: Remedy) -> Step:
    holder, title = remedy.holder, f"{progress.case.get_kind_display().removesuffix('請求')}の実施"
    note = "" if remedy.is_owed or not holder.remedied_on else day_text(holder.remedied_on)
    if isinstance(holder, Referral):
        links = [StepLink(holder.department.name, holder.get_absolute_url())]
        heading = f"{holder.department.name}による{title}を待っています"
        until = max(remedy.granted_on, remedy.outcome.notified_on or date.min) + _TIME_TO_REMEDY
        wait = RequestWait(heading, until, state="実施待ち", verb="所管課の実施を確認する")
        return Step(title, done=bool(note), note=note, links=links, wait=wait)
    if note:
        return Step(title, done=True, note=note, links=progress.links("実施した日を訂正", "record_request_remedy"))
    button = progress.button("実施を登録", "record_request_remedy")
    return Step(title, note="情報を保有する課に実施を依頼し、その日を登録します。", button=button)


def closing(progress: RequestProgress, *, is_next: bool) -> Iterator[Step]:
    """Yield the step for closing the request (終了), and for erasing it after the retention period.

    What blocks the closing is listed only if `is_next`, that is, if no earlier step shows it.
    """
    case = progress.case
    if case.closed_on is not None:
        yield Step("終了", done=True, note=day_text(case.closed_on))
        if first := erasable_from(case):
            yield _erasure(progress, f"保存年限は{case.retention_years}年です。{day_text(first)}から消去できます。")
    elif progress.is_open and not progress.outcomes:
        yield Step("終了", code=StepCode.CLOSE)
    elif points := [*shown_refusals(case), *unfinished(case, progress.today)]:
        step = Step("終了", code=StepCode.CLOSE, links=_close_without_handover_links(progress))
        yield replace(step, note=f"{'。'.join(points)}。", links=[*_drafts(progress), *step.links]) if is_next else step
    elif any(one.follows_ruling for one in progress.awaited):
        note = "裁決に基づく開示を実施していません。" if is_next else ""
        yield Step("終了", code=StepCode.CLOSE, note=note, links=_close_without_handover_links(progress))
    else:
        button = progress.button("請求を終了", "close_request")
        yield Step("終了", code=StepCode.CLOSE, button=button)


def _close_without_handover_links(progress: RequestProgress) -> list[StepLink]:
    has_documents = any(plan.documents or plan.follows_ruling for plan in progress.plans)
    return (
        progress.links("交付せずに終了", "close_request") if has_documents and not shown_refusals(progress.case) else []
    )


def _erasure(progress: RequestProgress, note: str) -> Step:
    is_due = DisclosureRequest.objects.kept_long_enough(progress.today).filter(pk=progress.case.pk).exists()
    button = progress.button("内容を消去", "erase_request") if is_due and not shown_refusals(progress.case) else None
    return Step("消去", optional=not is_due, note=note, button=button)


def _drafts(progress: RequestProgress) -> list[StepLink]:
    drafts = [one for one in progress.letters if one.stage not in _SENT_STAGES]
    return [link for one in drafts for link in progress.links(one.get_kind_display(), "view_letter", one.pk)]
