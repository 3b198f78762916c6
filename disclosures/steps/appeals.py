"""The steps of an appeal (審査請求), from its filing to the decision that follows a ruling."""

from collections.abc import Iterator
from dataclasses import replace

from disclosures.appeal_rules import NOTICES, is_won, not_carried_out
from disclosures.letters.gaps import why_barred
from disclosures.letters.subjects import PARTY_LETTERS
from disclosures.models import Appeal, LetterKind, LetterStatus, Ruling
from disclosures.steps.progress import TO_EDITOR, Progress, day_text
from web.steps import Step


def appeals(progress: Progress) -> Iterator[Step]:
    """Those of each appeal; of several, with its number."""
    for number, appeal in enumerate(progress.appeals, 1):
        for step in _steps(progress, appeal):
            yield replace(step, title=f"{step.title}（{number}件目）") if len(progress.appeals) > 1 else step


def _steps(progress: Progress, appeal: Appeal) -> Iterator[Step]:
    yield Step(
        "審査請求の受付" if appeal.outcome_id else "不作為についての審査請求の受付",
        done=True,
        note=day_text(appeal.filed_on),
        links=[] if appeal.ruled_on else progress.links("参加人を追加", "join_appeal", appeal.pk),
    )
    if appeal.consulted_on or not appeal.ruled_on:
        yield from _consultation(progress, appeal)
    if appeal.ruled_on:
        yield Step(f"裁決（{appeal.get_ruling_display()}）", done=True, note=day_text(appeal.ruled_on))
        yield from _notices(progress, appeal, LetterKind.RULING, LetterKind.RULING_TOLD)
        yield from _new_decision(progress, appeal)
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
            step = progress.letter_step(
                f"{NOTICES[field]}（{party.get_role_display()}）",
                subject,
                told_on=getattr(party, field),
                paper="裁決書" if kind == LetterKind.RULING else "通知書",
                links=progress.links("通知日のみ登録", "notify_party", party.pk),
            )
            if step.done or not (appeal.ruling == Ruling.WITHDRAWN or why_barred(progress.case, kind)):
                yield step


def _new_decision(progress: Progress, appeal: Appeal) -> Iterator[Step]:
    """Where the ruling allows several results, the office chooses one when it drafts the letter."""
    if not is_won(appeal):
        return
    title, subjects = "裁決に基づく決定の通知", progress.subjects(LetterKind.DECISION, appeal=appeal)
    is_barred = why_barred(progress.case, LetterKind.DECISION)
    is_owed = not is_barred and progress.case.appeals.filter(not_carried_out(), pk=appeal.pk).exists()
    status = LetterStatus.DRAFT if is_owed else LetterStatus.ISSUED
    begun = [one for one in subjects if progress.letter(one, status)]
    if is_owed and not begun and len(subjects) > 1:
        button = progress.button("通知書を作成", "draft_letter", then=TO_EDITOR)
        yield Step(title, note="決定の内容を選択して作成します。", button=button)
    else:
        yield from (progress.letter_step(title, one) for one in begun or (subjects if is_owed else []))
