"""A request's steps from its receipt up to its decision."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date

from django.urls import reverse

from disclosures.appeals.current_decision import decision_in_force
from disclosures.appeals.searches import awaited_referrals
from disclosures.cases.steps.codes import StepCode
from disclosures.cases.steps.pending_events import RequestWait
from disclosures.cases.steps.progress import RequestProgress, day_text
from disclosures.deadlines.notice_dates import TERMS
from disclosures.deadlines.renewals import renewals_of
from disclosures.decisions.earlier_answers import follows_decision
from disclosures.decisions.outcomes import draft_of, words_of
from disclosures.decisions.services.deciding import is_held_by_nobody, waits
from disclosures.decisions.services.referring import why_unanswerable
from disclosures.execution.handover_plans import REVIEW_AFTER
from disclosures.letters.subjects import letter_of
from disclosures.models import (
    ENDINGS,
    LetterKind,
    Outcome,
    OutcomeKind,
    Referral,
    RequestCorrection,
    RequestStatus,
    Revision,
    ThirdParty,
)
from disclosures.requesters.services.people import unproven
from nerima_core.common import municipality
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import LAPSED, UNDELIVERED, Approval
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.approvals import present_stage
from nerima_core.web.steps import Button, Step, StepLink

# For each kind of letter, the URL name of the form that sets a new period for an unsent notice, or records the sending
# date of a letter written outside this system.
_SENDING_ROUTES = {
    LetterKind.CORRECTION: "reschedule_correction",
    LetterKind.THIRD_PARTY: "reschedule_hearing",
    LetterKind.EXTENSION: "extend_request",
    LetterKind.MASS: "notify_mass",
}


def receipt(progress: RequestProgress) -> Iterator[Step]:
    """Yield the receipt step (受付), and a step for proof of identity if that is still missing."""
    case = progress.case
    note = f"{day_text(case.received_on)}　{case.get_intake_display()}"
    note += f"　{case.transferred_from}から移送" if case.transferred_on else ""
    yield Step("受付", code=StepCode.RECEIPT, done=True, note=note)
    if progress.is_open and (missing := unproven(case)):
        is_asked_for = any(not row.corrected_on for row in progress.rows("corrections"))
        yield Step(
            "本人確認",
            # A correction request (補正) for the missing documents comes first.
            optional=is_asked_for,
            note=f"{'、'.join(missing)}を確認する書類が必要です。",
            links=[] if is_asked_for else progress.links("補正を求める", "ask_request_correction"),
            button=progress.button("確認書類を登録", "edit_request"),
        )


def corrections(progress: RequestProgress) -> Iterator[Step]:
    """Yield the steps of each request for correction (補正): sending its letter, and receiving the correction."""
    for row in progress.rows("corrections"):
        is_awaited = progress.is_open and row.corrected_on is None
        if renewals_of(row) and not row.is_notice_unsent:
            yield from (step for step in _renewal(progress, row) if step.done or is_awaited)
        else:
            yield from _letters(progress, "補正の求め", LetterKind.CORRECTION, row.asked_on, is_awaited, correction=row)
        if row.corrected_on is not None:
            yield Step("補正", done=True, note=f"{day_text(row.corrected_on)}補正済み")
        elif is_awaited and not row.is_notice_unsent:
            button = progress.button("補正が届いた", "settle_request_correction", row.pk)
            wait = RequestWait(
                "請求者の補正を待っています",
                row.due_on or row.asked_on + REVIEW_AFTER,
                facts=[("補正を求めた日", day_text(row.asked_on))],
                events=[
                    *progress.links("期限を改めて再度求める", "reschedule_correction", row.pk),
                    *progress.links("請求が取り下げられた", "withdraw_request"),
                ],
                state="補正待ち",
                verb="補正されない請求に対応する",
            )
            note = "補正に要する日数は、決定の期間に算入しません。"
            yield Step("補正", note=note, button=button, due=row.due_on, wait=wait)


def _renewal(progress: RequestProgress, row: RequestCorrection) -> Iterator[Step]:
    yield Step("補正の求め", done=True, note=day_text(row.asked_on))
    title = "再度の補正の求め"
    if row.is_notice_unsent is False:
        yield Step(title, done=True, note="通知済み")
        return
    links = progress.links("期限・送付日を登録", "reschedule_correction", row.pk)
    for subject in progress.subjects(LetterKind.CORRECTION, correction=row):
        yield progress.letter_step(title, subject, note="新しい期限を通知します。", links=links)


def search(progress: RequestProgress) -> Iterator[Step]:
    """Yield the steps for referring the request to departments (所管課への照会) and for identifying the documents."""
    case = progress.case
    referrals = progress.rows("referrals")
    documents = progress.rows("documents")
    count = len(documents)
    after_ruling = awaited_referrals(case)  # these are shown among the appeal's steps
    awaited = [row for row in referrals if row.answered_on is None and row not in after_ruling]
    title = "所管課への照会"
    if not referrals:
        is_needless = bool(count or progress.outcomes) or not progress.is_open
        note = "" if is_needless else "対象文書の有無と、決定についての意見を照会します。"
        button = None if is_needless else progress.button("所管課に照会", "refer_request")
        yield Step(title, code=StepCode.REFER, unneeded=is_needless, note=note, button=button)
    else:
        links = [StepLink(f"{row.department.name}（{_state(row)}）", row.get_absolute_url()) for row in referrals]
        due = min((row.due_on for row in awaited), default=None)
        is_needless = bool(awaited) and not progress.is_open
        step = Step(title, code=StepCode.REFER, done=not awaited, unneeded=is_needless, links=links, due=due)
        yield awaiting_answers(progress, step, awaited) if step.is_open else step
    undecided = {row.pk for row in documents if row.outcome_id is None}
    if not (undecided or awaited) and any(row.awaits == Revision.SUPPLEMENT for row in progress.outcomes):
        links, button = progress.links("所管課に照会", "refer_request"), progress.button("文書を入力", "edit_documents")
        yield Step("追加の対象文書の特定", note="後から見つかった文書を追加します。", links=links, button=button)
    elif count or (progress.is_open and not (awaited or is_held_by_nobody(case))):
        button = progress.button("対象文書を編集" if count else "対象文書を入力", "edit_documents")
        yield Step(
            "対象文書の特定",
            code=StepCode.DOCUMENTS,
            done=bool(count) and not (awaited and progress.is_open),
            optional=True,
            note=f"{count}件" if count else "照会しないときに入力します。",
            button=button,
        )


def awaiting_answers(progress: RequestProgress, step: Step, awaited: list[Referral]) -> Step:
    """Return the step marked as waiting for the answers to the `awaited` referrals.

    In a municipality with a single officer, a user who may answer gets a button for entering the answer instead.
    """
    if "answer_referral" in progress.may and municipality.last_read().has_one_officer:
        button = Button("回答を入力", reverse("answer_referral", args=[awaited[0].pk]))
        return replace(step, note=f"{awaited[0].department.name}に確認した内容を入力します。", button=button)
    if progress.compares and "refer_request" in progress.may:
        for row, words in why_unanswerable(awaited, progress.today).items():
            removal = StepLink(f"{row.department.name}への照会の取消し", reverse("remove_referral", args=[row.pk]))
            step = replace(step, note=step.note + words, links=[*step.links, removal])
    heading = f"{'、'.join(row.department.name for row in awaited)}の回答を待っています"
    return replace(step, wait=RequestWait(heading, step.due, state="回答待ち", verb="所管課に回答を督促する"))


def department_steps(referrals: list[Referral], may_answer: bool) -> list[Step]:
    """Return the steps that a department sees: one for answering each of its referrals."""
    return [
        Step(
            f"照会への回答（{row.department.name}）",
            done=row.answered_on is not None,
            unneeded=not may_answer and row.is_needless,
            note=f"{day_text(row.answered_on)}回答" if row.answered_on else f"{day_text(row.due_on)}まで",
            button=Button("照会を表示", row.get_absolute_url()),
            due=row.due_on,
        )
        for row in referrals
    ]


def third_parties(progress: RequestProgress) -> Iterator[Step]:
    """Yield the steps for hearing each third party (第三者への意見照会): sending the letter, and receiving their
    opinion.
    """
    for number, row in enumerate(progress.rows("third_parties"), 1):
        is_awaited = progress.is_open and row.answered_on is None and progress.today <= row.due_on
        title, is_owed = f"第三者{number}への意見照会", progress.is_open if row.is_notice_unsent else is_awaited
        yield from _letters(progress, title, LetterKind.THIRD_PARTY, row.asked_on, is_owed, third_party=row)
        title = f"第三者{number}の意見書"
        button = progress.button("意見書が届いた", "answer_third_party", row.pk)
        if row.is_notice_unsent:
            yield Step(title, optional=not progress.is_open, note="提出を求める期間は、照会書の送付から始まります。")
        elif row.answered_on is not None:
            yield Step(
                title, done=True, note=f"{day_text(row.answered_on)}　{'反対あり' if row.opposes else '反対なし'}"
            )
        elif is_awaited:
            facts = [("照会した日", day_text(row.asked_on))]
            wait = RequestWait(
                f"{title}を待っています", row.due_on, facts, state="意見書待ち", verb="意見書の提出を確認する"
            )
            yield Step(title, button=button, due=row.due_on, wait=wait)
        else:
            yield Step(title, optional=True, note="意見書の提出はありません。", button=button)


def extension_notices(progress: RequestProgress) -> Iterator[Step]:
    """Yield the steps for the written notice of an extension, or of the special deadline for mass requests
    (期限の特例).

    They become optional once a decision has been notified.
    """
    case = progress.case
    is_owed = case.status in (RequestStatus.OPEN, RequestStatus.DECIDED) and case.lapsed_on is None
    is_returned = any(one.kind in TERMS and one.stage == UNDELIVERED for one in progress.letters)
    is_late = progress.today > (case.due_on or date.max) and not is_returned  # a returned notice was posted in time
    is_overtaken = any(row.notified_on for row in progress.outcomes)
    for title, kind, day in (
        (
            "期限の再延長の通知" if case.earlier_extensions else "期限の延長の通知",
            LetterKind.EXTENSION,
            case.extended_on,
        ),
        ("期限の特例の通知", LetterKind.MASS, case.mass_notified_on),
    ):
        for step in _letters(progress, title, kind, day, is_owed) if day else ():
            if case.is_notice_unsent and (not progress.is_open or is_late):
                step = replace(step, optional=True, note="期限までに送付していない通知は、算入しません。")
                if not any(one.kind == kind and one.status == PaperStatus.ISSUED for one in progress.letters):
                    step = replace(step, button=progress.button("登録を取消し", "take_back_extension"))
            yield replace(step, optional=(step.optional or is_overtaken) and not step.done)


def decision(progress: RequestProgress) -> Iterator[Step]:
    """Yield a finished step for each decision or withdrawal, then the step for deciding what remains.

    That step has no due date, because the page's heading shows the deadline.
    """
    case = progress.case
    for row in progress.outcomes:
        title = words_of(row) if row.kind in ENDINGS else f"決定（{words_of(row)}）"
        now = decision_in_force(row)
        note = day_text(row.decided_on) + (f"　現在の決定：{now.words}" if now.appeal else "")
        yield Step(title, code="" if row.kind in ENDINGS else StepCode.DECIDED, done=True, note=note)
    if not progress.is_open:
        return
    title = "残りの部分の決定" if progress.outcomes else "決定"
    title = next((f"決定の見直し（{row.get_awaits_display()}）" for row in progress.outcomes if row.awaits), title)
    draft = draft_of(case)
    if (missing := waits(case, progress.today)) and not (draft and draft.kind == OutcomeKind.DISMISSED):
        yield Step(title, code=StepCode.DECIDE, note="".join(missing))
        return
    step = Step(title, code=StepCode.DECIDE, button=progress.button("決定を入力", "decide_request"))
    if draft:
        step = _drafted(progress, step, draft)
    is_untold = any(row.notified_on is None and row.kind != OutcomeKind.WITHDRAWN for row in progress.outcomes)
    yield replace(step, optional=is_untold)  # notify the first part before deciding the rest


def _drafted(progress: RequestProgress, step: Step, draft: Outcome) -> Step:
    """Return the decision step adapted to a draft decision that has not been approved (決裁) yet."""
    letter = letter_of(draft)
    step = replace(step, title=f"{step.title}（{words_of(draft)}の案）", paper=letter)
    stage = present_stage(letter.stage, letter.dispatch_key if progress.compares else None) if letter else ""
    if stage == Approval.REQUESTED:
        return replace(
            step, code=StepCode.APPROVAL, note="決裁待ちです。決裁の日が、決定した日になります。", button=None
        )
    notes: dict[str, str] = {
        Approval.RETURNED: "差し戻されました。",
        LAPSED: "内容が変わったため、決裁依頼は無効です。",
    }
    return replace(step, note=notes.get(stage, step.note), button=progress.button("決定案を確認", "decide_request"))


def _letters(
    progress: RequestProgress,
    title: str,
    kind: LetterKind,
    day: date,
    is_awaited: bool,
    **rows: RequestCorrection | ThirdParty,
) -> Iterator[Step]:
    """Yield the steps for sending a disclosure request's letters of `kind`.

    These ask for a correction of the request, ask a third party's opinion, or announce a longer deadline. An unfinished
    step is omitted if `is_awaited` is False, which means that it is too late to send. See
    disclosures.deadlines.notice_dates.
    """
    paper = "照会書" if kind == LetterKind.THIRD_PARTY else "通知書"
    note, links = f"{day_text(day)}付け。別の方法で通知済みのときは不要です。", []
    is_unsent = next(iter(rows.values()), progress.case).is_notice_unsent
    if is_unsent:
        note, day = "送付した日から算入します。", max(day, progress.today)
        links = progress.links("期限・送付日を登録", _SENDING_ROUTES[kind], *(one.pk for one in rows.values()))
    told_on = day if is_unsent is False else None
    for subject in progress.subjects(kind, **rows):
        step = progress.letter_step(title, subject, told_on=told_on, paper_day=day, paper=paper, note=note)
        if step.done or is_awaited:
            yield replace(step, links=[*step.links, *links])


def _state(referral: Referral) -> str:
    if referral.answered_on is None:
        return "回答不要" if referral.is_needless else "回答待ち"
    answer = "保有あり" if referral.is_held else "保有なし"
    if follows_decision(referral):
        return f"{format_date(referral.answered_on)}の回答：{answer}"
    return answer
