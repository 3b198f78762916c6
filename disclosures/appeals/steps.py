"""The steps of an appeal (審査請求), from its filing to the decision that follows a ruling."""

from collections.abc import Iterator
from dataclasses import replace

from disclosures.appeals.decisions import notice_of, result_words
from disclosures.appeals.notices import owed
from disclosures.appeals.proceedings import lateness, pending
from disclosures.appeals.rules import NOTICES, not_carried_out, overturns
from disclosures.cases.steps.progress import Progress, day_text
from disclosures.kinds import RequestKind
from disclosures.letters.gaps import why_barred
from disclosures.letters.subjects import PARTY_LETTERS
from disclosures.models import Appeal, LetterKind, LetterStatus, Ruling
from web.steps import Step

_NAMED = (LetterKind.ORDER, LetterKind.DEFENCE, LetterKind.RULING)


def appeals(progress: Progress) -> Iterator[Step]:
    """Those of each appeal; of several, with its number."""
    for number, appeal in enumerate(progress.appeals, 1):
        for step in _steps(progress, appeal):
            yield replace(step, title=f"{step.title}（{number}件目）") if len(progress.appeals) > 1 else step


def _steps(progress: Progress, appeal: Appeal) -> Iterator[Step]:
    yield Step(
        "審査請求の受付" if appeal.outcome_id else "不作為についての審査請求の受付",
        done=True,
        note=f"{day_text(appeal.filed_on)}　{lateness(appeal)}".strip(),
        links=[] if appeal.ruled_on else progress.links("参加人を追加", "join_appeal", appeal.pk),
    )
    yield from _notices(progress, appeal, LetterKind.ORDER, LetterKind.DEFENCE)
    waits = [] if appeal.ruled_on else pending(appeal, progress.today)
    if not appeal.ruled_on:
        note = "".join(waits) or "補正命令、反論書、意見書または口頭意見陳述があるときに登録します。"
        button = progress.button("経過を登録", "record_appeal_event", appeal.pk)
        yield Step("審理の経過", optional=True, note=note, button=button)
    if appeal.consulted_on or not appeal.ruled_on:
        yield from _consultation(progress, appeal)
    # The Act fixes no order between the 終結 and the 諮問, so it leads only once the ruling is next.
    for step in _notices(progress, appeal, LetterKind.CONCLUSION):
        yield step if step.done else replace(step, optional=not appeal.reported_on, note="".join(waits) or step.note)
    if appeal.ruled_on:
        yield Step(f"裁決（{appeal.get_ruling_display()}）", done=True, note=day_text(appeal.ruled_on))
        yield from _notices(progress, appeal, LetterKind.RULING, LetterKind.CHANGE_TOLD)
        told = list(_notices(progress, appeal, LetterKind.RULING_TOLD))
        decision = list(_new_decision(progress, appeal))
        # A third party is told at once, so before the requester's letter is.
        made = [step for step in decision if step.done]
        yield from (*made, *told, *(step for step in decision if not step.done))
    elif appeal.reported_on:
        yield Step("裁決", button=progress.button("裁決を入力", "rule_appeal", appeal.pk))
    else:
        links = progress.links("答申を経ない場合（却下、全部認容、取下げ）", "rule_appeal", appeal.pk)
        yield Step("裁決", note="答申の後に行います。", links=links)


def _consultation(progress: Progress, appeal: Appeal) -> Iterator[Step]:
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
    elif is_running and appeal.consulted_on:
        button = progress.button("答申を登録", "report_appeal", appeal.pk)
        yield Step("審査会の答申", note="答申の受領後に登録します。", button=button)
    elif is_running:
        yield Step("審査会の答申", note="諮問の後に登録します。")


def _notices(progress: Progress, appeal: Appeal, *kinds: LetterKind) -> Iterator[Step]:
    for kind in kinds:
        field = PARTY_LETTERS[kind]
        for subject in progress.subjects(kind, appeal=appeal):
            if (party := subject.party) is None:
                continue
            is_unsent_order = kind == LetterKind.ORDER and party.order_told_on is None  # an earlier one may be out
            step = progress.letter_step(
                f"{NOTICES[field]}（{party.get_role_display()}）",
                subject,
                told_on=getattr(party, field),
                paper_day=owed(party)[field] if is_unsent_order else None,
                paper=str(kind.label) if kind in _NAMED else "通知書",
                links=progress.links("通知日のみ登録", "notify_party", party.pk),
            )
            if step.done or not (appeal.ruling == Ruling.WITHDRAWN or why_barred(progress.case, kind)):
                yield step


def _new_decision(progress: Progress, appeal: Appeal) -> Iterator[Step]:
    """Where the ruling allows several results, or parts may be withheld, the decision is entered before its letter."""
    if appeal.outcome is None or not overturns(appeal):
        return
    title, subjects = "裁決に基づく決定の通知", progress.subjects(LetterKind.DECISION, appeal=appeal)
    is_barred = why_barred(progress.case, LetterKind.DECISION)
    is_owed = not is_barred and progress.case.appeals.filter(not_carried_out(), pk=appeal.pk).exists()
    status = LetterStatus.DRAFT if is_owed else LetterStatus.ISSUED
    begun = [one for one in subjects if progress.letter(one, status) or progress.letter(one, LetterStatus.ISSUED)]
    if appeal.new_kind:
        links = [] if notice_of(appeal) else progress.links("決定を修正", "redecide_appeal", appeal.pk)
        words = result_words(appeal.outcome, appeal.new_kind) + "の案" * appeal.has_draft
        note = day_text(appeal.new_decided_on) if appeal.new_decided_on else "通知書の決裁日に決定します。"
        yield Step(f"裁決に基づく決定（{words}）", done=True, note=note, links=links)
    is_to_enter = not appeal.new_kind and (len(subjects) > 1 or progress.case.kind == RequestKind.DISCLOSURE)
    if is_owed and not begun and is_to_enter:
        yield Step("裁決に基づく決定", button=progress.button("決定を入力", "redecide_appeal", appeal.pk))
        yield Step(title, note="決定の内容から通知書を作成します。")
    elif appeal.new_notified_on and not begun:
        yield Step(title, done=True, note=day_text(appeal.new_notified_on))
    else:
        yield from (progress.letter_step(title, one) for one in begun or (subjects if is_owed else []))
