"""The steps of an appeal (審査請求), from its filing to the decision that follows a ruling."""

from collections.abc import Iterator
from dataclasses import replace

from django.urls import reverse

from disclosures.appeals import hearing_steps, searches
from disclosures.appeals.approval_bundles import LEADS
from disclosures.appeals.current_decision import documents_of, kind_before, notice_of, result_label_for
from disclosures.appeals.notices import required_notices
from disclosures.appeals.pending_events import AppealWait, Expected, paper_stages, public_notice_wait, waits_of
from disclosures.appeals.procedure_warnings import late_filing_warning, open_order, pending_hearing_matters, why_moot
from disclosures.appeals.rules import NOTICES, as_ruled, not_carried_out, overturns
from disclosures.appeals.stays import last_stay, open_stay_application
from disclosures.cases import prefetches
from disclosures.cases.steps.before_decision import awaiting_answers
from disclosures.cases.steps.codes import StepCode
from disclosures.cases.steps.progress import RequestProgress, day_text
from disclosures.kinds import RequestKind
from disclosures.letters.subjects import PARTY_LETTERS, REPEATED, Subject
from disclosures.letters.validation import why_barred
from disclosures.models import Appeal, AppealParty, Letter, LetterKind, OutcomeKind
from nerima_core.dispatches.models import UNDELIVERED
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.web.steps import Button, PendingEvent, Step, StepLink, blocking_step, current_step

NEW_NOTICE = "裁決に基づく決定の通知"
_UNEXAMINED = (OutcomeKind.ABSENT, OutcomeKind.EXISTENCE_REFUSED, OutcomeKind.DISMISSED)
_NAMED = (LetterKind.ORDER, LetterKind.DEFENCE, LetterKind.RULING)


def appeals(progress: RequestProgress) -> Iterator[Step]:
    """Yield the case page steps of all the request's appeals.

    If there are several, each title has the appeal's number.
    """
    courses = [list(_steps(progress, appeal)) for appeal in progress.appeals]
    next_steps = [current_step(course) for course in courses]
    has_work = any(step and not step.wait for step in next_steps)
    for number, (course, next_step) in enumerate(zip(courses, next_steps, strict=True), 1):
        gives_way = has_work and next_step is not None and next_step.wait is not None
        for step in course:
            title = f"{step.title}（{number}件目）" if len(progress.appeals) > 1 else step.title
            yield replace(_as_optional(step, gives_way), title=title, code=StepCode.APPEAL)


def _steps(progress: RequestProgress, appeal: Appeal) -> Iterator[Step]:
    yield Step(
        "審査請求の受付" if appeal.outcome_id else "不作為についての審査請求の受付",
        done=True,
        note=f"{day_text(appeal.filed_on)}　{late_filing_warning(appeal)}".strip(),
        links=[] if appeal.ruled_on else progress.links("参加人を追加", "join_appeal", appeal.pk),
    )
    yield from _stay(progress, appeal)
    yield from hearing_steps.stay_application_steps(progress, appeal)
    moot, hearing = why_moot(appeal), list(_hearing(progress, appeal))
    if moot or (appeal.draft_ruling and not appeal.reported_on):  # a ruling without the review board comes next
        hearing = [_as_optional(step) for step in hearing]
    yield from hearing
    if appeal.ruled_on:
        title = "審査請求の取下げ" if appeal.is_withdrawn else f"裁決（{appeal.get_ruling_display()}）"
        yield Step(title, done=True, note=f"{day_text(appeal.ruled_on)}{_effect(appeal)}")
        yield from _after_the_end(progress, appeal)
    elif appeal.draft_ruling:
        yield from _draft_ruling(progress, appeal, waits=blocking_step(hearing) is not None)
    elif appeal.reported_on or moot:
        links = progress.links("取下げを登録", "withdraw_appeal", appeal.pk) if moot else []
        yield Step("裁決", note=moot, links=links, button=progress.button("裁決を入力", "rule_appeal", appeal.pk))
    else:
        links = progress.links("答申を経ない場合（却下、全部認容）", "rule_appeal", appeal.pk)
        yield Step("裁決", links=links)


def _effect(appeal: Appeal) -> str:
    """Return a note that the ruling takes effect when it is served, or "" for a withdrawn appeal.

    It gives no date, because only the day of posting is recorded, not the day of arrival.
    """
    return "" if appeal.is_withdrawn else "　効力は、裁決書の送達により生じます。"


def _as_optional(step: Step, is_aside: bool = True) -> Step:
    """Return the step marked optional if `is_aside` and it is not done, so that it stays available but
    is not the next.
    """
    return replace(step, optional=True) if is_aside and not step.done else step


def _stay(progress: RequestProgress, appeal: Appeal) -> Iterator[Step]:
    if stay := last_stay(appeal):
        until = f"{day_text(stay.ended_on)}に終了" if stay.ended_on else "停止中"
        links = [] if stay.ended_on else progress.links("解除を登録", "lift_stay", appeal.pk)
        yield Step("執行停止", done=True, note=f"{day_text(stay.order.happened_on)}から　{until}", links=links)
        yield from _notices(progress, appeal, LetterKind.STAY, *[LetterKind.STAY_ENDED] * stay.is_lifted)
    elif appeal.is_by_third_party and not (appeal.ruled_on or open_stay_application(appeal)):
        button = progress.button("執行停止を登録", "stay_disclosure", appeal.pk)
        yield Step("執行停止", optional=True, note="裁決まで開示を止めるときに登録します。", button=button)


def _hearing(progress: RequestProgress, appeal: Appeal) -> Iterator[Step]:
    """Yield the steps of the appeal's hearing, from a correction order to the notice of its conclusion.

    The consultation letter (諮問書) is drafted from the defence (弁明書), so its steps are optional while the defence
    is outstanding.
    """
    orders = list(_notices(progress, appeal, LetterKind.ORDER))
    is_mended = not (orders and open_order(prefetches.of(appeal, "appeal_events")))
    yield from (_as_optional(step, is_mended) for step in orders)
    yield from _pending_event_steps(progress, appeal, Expected.CORRECTION)
    defences = [
        _as_optional(step, bool(appeal.consulted_on)) for step in _notices(progress, appeal, LetterKind.DEFENCE)
    ]
    yield from defences
    waits = "" if appeal.ruled_on else "".join(pending_hearing_matters(appeal, progress.today))
    if not appeal.ruled_on:
        yield from (
            _as_optional(step, bool(appeal.draft_ruling)) for step in hearing_steps.hearing_duty_steps(progress, appeal)
        )
        yield from _pending_event_steps(progress, appeal, Expected.REBUTTAL, Expected.ORAL_HEARING)
        note = waits or "補正命令、反論書、意見書、口頭意見陳述または併合があるときに登録します。"
        button = progress.button("経過を登録", "record_appeal_event", appeal.pk)
        yield Step("審理の経過", optional=True, note=note, button=button)
    if appeal.consulted_on or not appeal.ruled_on:
        yield from (_as_optional(step, blocking_step(defences) is not None) for step in _consultation(progress, appeal))
    # The Act fixes no order between concluding the hearing (終結) and the consultation (諮問), so the conclusion
    # becomes a required step only once the ruling is next.
    for step in _notices(progress, appeal, LetterKind.CONCLUSION):
        yield step if step.done else replace(step, optional=not appeal.reported_on, note=waits or step.note)


def _pending_event_steps(progress: RequestProgress, appeal: Appeal, *expected: Expected) -> Iterator[Step]:
    """Yield a step for each thing of the `expected` kinds that the appeal awaits from outside, such as a reply.

    The wait for a party becomes optional while a letter is in progress, or while the review board has the appeal and
    the party's deadline has not passed.
    """
    is_with_board = bool(appeal.consulted_on and not appeal.reported_on)
    for wait in waits_of(appeal, progress.today):
        if wait.expected in expected:
            has_moved_on = bool(paper_stages(appeal)) or (is_with_board and progress.today <= wait.until)
            step = hearing_steps.wait_step(progress, appeal, wait)
            yield _as_optional(step, has_moved_on and wait.expected is not Expected.REPORT)


def _draft_ruling(progress: RequestProgress, appeal: Appeal, *, waits: bool) -> Iterator[Step]:
    """Yield the steps for a draft ruling: its written ruling (裁決書), and the new decision that accompanies it.

    `waits` means that a hearing notice is still unsent. It goes first, because it cannot be sent after the ruling.
    """
    links = progress.links("案を修正", "rule_appeal", appeal.pk)
    yield Step("裁決の案の作成", done=True, note="裁決書の決裁の日が、裁決した日になります。", links=links)
    for subject in progress.subjects(LetterKind.RULING, appeal=appeal):
        yield _as_optional(progress.letter_step("裁決書の作成", subject, paper="裁決書"), waits)
    if overturns(as_ruled(appeal)):
        links = progress.links("決定の案を修正" if appeal.new_kind else "決定の案を入力", "redecide_appeal", appeal.pk)
        yield Step(
            "裁決に基づく決定", optional=True, note="案があるときは、裁決書と併せて決裁を受けます。", links=links
        )
    for subject in progress.subjects(LetterKind.DECISION, appeal=appeal):
        yield from _companion(progress, NEW_NOTICE, subject)


def _companion(progress: RequestProgress, title: str, subject: Subject) -> Iterator[Step]:
    """Yield an optional step for an appeal's draft letter that is approved (決裁) together with another letter.

    It is optional so that it never becomes the next step ahead of that letter.
    """
    if draft := progress.letter(subject, PaperStatus.DRAFT):
        note = f"{LetterKind(LEADS[draft.kind]).label}と併せて決裁を受け、その後に発出します。"
        yield Step(
            title, optional=True, note=note, paper=draft, links=progress.links("通知書を表示", "view_letter", draft.pk)
        )


def _after_the_end(progress: RequestProgress, appeal: Appeal) -> Iterator[Step]:
    links = progress.links("通知日のみ登録", "withdraw_consultation", appeal.pk)
    for subject in progress.subjects(LetterKind.CONSULTATION_DROPPED, appeal=appeal):
        step = progress.letter_step("審査会への諮問の取下げ", subject, told_on=appeal.board_told_on, links=links)
        yield _as_optional(step, progress.is_closed)
    notices = _notices(progress, appeal, LetterKind.RULING, LetterKind.CHANGE_TOLD)
    yield from sorted(notices, key=lambda step: step.wait is not None)
    told, decision = list(_notices(progress, appeal, LetterKind.RULING_TOLD)), list(_new_decision(progress, appeal))
    # A third party is notified at once, so that step comes before the requester's letter.
    yield from (*(step for step in decision if step.done), *told, *(step for step in decision if not step.done))
    if (stay := last_stay(appeal)) and not stay.is_lifted:
        yield from _notices(progress, appeal, LetterKind.STAY_ENDED)


def _consultation(progress: RequestProgress, appeal: Appeal) -> Iterator[Step]:
    is_running = appeal.reported_on is None and appeal.ruled_on is None
    links = progress.links("諮問日のみ登録", "consult_appeal", appeal.pk)
    for subject in progress.subjects(LetterKind.CONSULTATION, appeal=appeal):
        step = progress.letter_step("審査会への諮問", subject, told_on=appeal.consulted_on, paper="諮問書", links=links)
        if step.done and is_running and not appeal.consultation_number:
            step = replace(step, button=progress.button("諮問番号を入力", "consult_appeal", appeal.pk))
        yield step
    yield from _notices(progress, appeal, LetterKind.CONSULTATION_TOLD)
    if appeal.reported_on:
        yield Step("審査会の答申", done=True, note=day_text(appeal.reported_on))
        yield from hearing_steps.board_duty_steps(progress, appeal)
    elif is_running and appeal.consulted_on:
        yield from _pending_event_steps(progress, appeal, Expected.REPORT)
    elif is_running:
        yield Step("審査会の答申")


def _notices(progress: RequestProgress, appeal: Appeal, *kinds: LetterKind) -> Iterator[Step]:
    for kind in kinds:
        field = PARTY_LETTERS[kind]
        for subject in progress.subjects(kind, appeal=appeal):
            if (party := subject.party) is None:
                continue
            title = f"{NOTICES[field]}（{party.get_role_display()}{'の代理人' if party.agent_name else ''}）"
            if kind == LetterKind.CONSULTATION_TOLD and not appeal.consulted_on:
                yield from _companion(progress, title, subject)
                continue
            is_owed_again = kind in REPEATED and getattr(party, field) is None  # an earlier notice may have been sent
            step = progress.letter_step(
                title,
                subject,
                told_on=getattr(party, field),
                paper_day=required_notices(party)[field] if is_owed_again else None,
                paper=str(kind.label) if kind in _NAMED else "通知書",
                links=progress.links("通知日のみ登録", "notify_party", party.pk),
            )
            if kind == LetterKind.RULING and not step.done:
                yield _ruling_service_step(progress, step, progress.letter(subject, PaperStatus.ISSUED), party)
            elif step.done or not why_barred(progress.case, kind):
                yield step


def _ruling_service_step(progress: RequestProgress, step: Step, letter: Letter | None, party: AppealParty) -> Step:
    """Return the step for a written ruling (裁決書) that has yet to reach the party, by post or by public notice."""
    if letter and letter.stage == UNDELIVERED:
        step = _resending(progress, step, letter, party)
    if wait := public_notice_wait(party):
        return _public_notice(progress, step, party, wait)
    if step.paper and not letter:
        return step
    return replace(
        step, links=[*step.links, *progress.links("送付できないとき（公示送達）", "begin_public_notice", party.pk)]
    )


def _public_notice(progress: RequestProgress, sending: Step, party: AppealParty, wait: AppealWait) -> Step:
    if progress.today > wait.until:
        button = progress.button("完了を登録", "complete_public_notice", party.pk)
        return Step(f"公示送達の完了（{party.get_role_display()}）", button=button)
    facts = [("相手", party.get_role_display()), ("公示を始めた日", day_text(wait.since))]
    button = progress.button("謄本を交付または送付した", "notify_party", party.pk)
    if button and sending.button and not sending.button.post:
        button = replace(button, url=sending.button.url)
    return Step(sending.title, button=button, wait=PendingEvent(wait.expected.heading, wait.until, facts))


def _resending(progress: RequestProgress, step: Step, letter: Letter, party: AppealParty) -> Step:
    address = ("look_at_requester",) if party.is_requester else ("edit_party_address", party.pk)
    if party.agent_name:
        address = ("edit_party_agent", party.pk)
    links = [
        *progress.links("住所を編集", *address),
        *progress.links("再送の送付書をPDF出力", "print_address", letter.pk),
        *progress.links("裁決書を表示", "view_letter", letter.pk),
    ]
    button = Button("再送を登録", reverse("record_sending", args=[letter.dispatch_key]))
    note = "返戻されました。住所を確認し、発出した裁決書に新しい送付書を添えて再送します。"
    return replace(step, note=note, links=links, button=button if "issue_letter" in progress.may else None)


def _awaited_referral_steps(progress: RequestProgress) -> Iterator[Step]:
    if referrals := searches.awaited_referrals(progress.case):
        links = [StepLink(referral.department.name, referral.get_absolute_url()) for referral in referrals]
        step = Step("裁決の後の照会", links=links, due=min(referral.due_on for referral in referrals))
        yield awaiting_answers(progress, step, referrals)


def _is_searched(progress: RequestProgress, appeal: Appeal) -> bool:
    is_found = any(document.found_after_id == appeal.pk for document in progress.rows("documents"))
    return is_found or bool(searches.referrals_after(appeal))


def _decision_to_enter(progress: RequestProgress, appeal: Appeal) -> Iterator[Step]:
    """Yield the steps for entering the new decision after a ruling.

    If the overturned decision identified no documents, a search for them comes first.
    """
    title = "裁決に基づく決定"
    if searches.awaited_referrals(progress.case):
        yield Step(title)
        return
    is_unexamined = progress.case.kind == RequestKind.DISCLOSURE and kind_before(appeal) in _UNEXAMINED
    if is_unexamined and not (documents_of(appeal) or searches.referrals_after(appeal)):
        links = progress.links("照会せずに文書を入力", "edit_documents")
        if button := progress.button("所管課に照会", "refer_request"):
            note = "裁決に従って、対象文書を改めて特定します。"
            yield Step("裁決の後の照会", note=note, links=links, button=button)
    yield Step(title, button=progress.button("決定を入力", "redecide_appeal", appeal.pk))


def _new_decision(progress: RequestProgress, appeal: Appeal) -> Iterator[Step]:
    """Yield the steps for the new decision after an overturning ruling, and for its notice.

    For a disclosure request, or if the ruling allows several results, entering the decision comes before drafting its
    letter.
    """
    if appeal.outcome is None or not overturns(appeal):
        return
    title = NEW_NOTICE
    subjects = progress.subjects(LetterKind.DECISION, appeal=appeal)
    is_barred = why_barred(progress.case, LetterKind.DECISION)
    is_owed = not is_barred and progress.case.appeals.filter(not_carried_out(), pk=appeal.pk).exists()
    status = PaperStatus.DRAFT if is_owed else PaperStatus.ISSUED
    begun = [one for one in subjects if progress.letter(one, status) or progress.letter(one, PaperStatus.ISSUED)]
    if appeal == searches.appeal_awaiting_redecision(progress.case):
        yield from _awaited_referral_steps(progress)
    if appeal.new_kind:
        links = [] if notice_of(appeal) else progress.links("決定を修正", "redecide_appeal", appeal.pk)
        words = result_label_for(appeal.outcome, appeal.new_kind) + "の案" * appeal.has_draft
        note = day_text(appeal.new_decided_on) if appeal.new_decided_on else "通知書の決裁日に決定します。"
        yield Step(f"裁決に基づく決定（{words}）", done=True, note=note, links=links)
    is_to_enter = not appeal.new_kind and (len(subjects) > 1 or progress.case.kind == RequestKind.DISCLOSURE)
    is_searched = appeal == searches.appeal_awaiting_redecision(progress.case) and _is_searched(progress, appeal)
    if is_owed and ((is_to_enter and not begun) or (is_searched and not appeal.new_kind)):
        yield from _decision_to_enter(progress, appeal)
        yield Step(title)
    elif appeal.new_notified_on and not begun:
        yield Step(title, done=True, note=day_text(appeal.new_notified_on))
    else:
        yield from (progress.letter_step(title, one) for one in begun or (subjects if is_owed else []))
