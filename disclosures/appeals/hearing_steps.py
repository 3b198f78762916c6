"""Case page steps of an appeal that await someone outside the office, or that follow from a party's application."""

from collections.abc import Iterator

from disclosures.appeals.current_decision import revision_during
from disclosures.appeals.event_labels import BY_THE_BOARD, EVENT_LABELS
from disclosures.appeals.pending_events import AppealWait, Expected
from disclosures.appeals.procedure_warnings import last_of, open_oral_hearing, owes_forwarding
from disclosures.appeals.rules import parties_of
from disclosures.appeals.stays import needs_stay_answer, open_stay_application
from disclosures.cases import prefetches
from disclosures.cases.steps.progress import RequestProgress, day_text
from disclosures.models import Appeal, EventKind
from nerima_core.web.steps import Button, PendingEvent, Step, StepLink


def wait_step(progress: RequestProgress, appeal: Appeal, wait: AppealWait) -> Step:
    """Return the workflow step that shows what an appeal is waiting for, with buttons for recording what happens.

    That is a corrected appeal, a rebuttal, an oral hearing or the review board's opinion.
    """
    if wait.expected is Expected.CORRECTION:
        title = "補正書の受領"
        labels = ("補正命令書の送付", "補正の期限")
        button = _button(progress, appeal, EventKind.CORRECTED, "補正書が届いた")
        events = _link(progress, appeal, EventKind.ORDER, "改めて補正を命ずる")
        if progress.today > wait.until:
            events += progress.links("補正がないため裁決する", "rule_appeal", appeal.pk)
    elif wait.expected is Expected.REBUTTAL:
        title = "反論書の受領"
        labels = ("弁明書の送付", "提出を待つ期限")
        button = _button(progress, appeal, EventKind.REBUTTAL, "反論書が届いた")
        events = _instead_of_a_rebuttal(progress, appeal, wait)
    elif wait.expected is Expected.ORAL_HEARING:
        title = "口頭意見陳述の実施"
        labels = ("期日の指定", "期日")
        button = _button(progress, appeal, EventKind.ORAL_HELD)
        events = _link(progress, appeal, EventKind.ORAL_SET, "期日を変更")
        events += _link(progress, appeal, EventKind.ORAL_DROPPED)
    else:
        title = "審査会の答申"
        labels = ("諮問した日", "状況を確認する日")
        button = progress.button("答申が届いた", "report_appeal", appeal.pk)
        events = progress.links("確認する日を変更", "move_appeal_review", appeal.pk)
    events += progress.links("審査請求が取り下げられた", "withdraw_appeal", appeal.pk)
    facts = list(zip(labels, map(day_text, (wait.since, wait.until)), strict=True))
    revision = revision_during(appeal) if wait.expected is Expected.REPORT else None
    if revision and revision.decided_on >= wait.since:
        advice = "諮問書に記載がないときは、通知書の写しを送付して審査会に知らせてください。"
        facts.append(("決定の見直し", f"{day_text(revision.decided_on)}　{advice}"))
    return Step(title, button=button, wait=PendingEvent(wait.expected.heading, wait.until, facts, events))


def _instead_of_a_rebuttal(progress: RequestProgress, appeal: Appeal, wait: AppealWait) -> list[StepLink]:
    kinds = [EventKind.ORAL_ASKED, EventKind.PERIOD]
    if any(party.joined_on for party in parties_of(appeal)):
        kinds.insert(0, EventKind.OPINION)
    if progress.today > wait.until:
        kinds.insert(0, EventKind.NO_REBUTTAL)
    return [link for kind in kinds for link in _link(progress, appeal, kind)]


def stay_application_steps(progress: RequestProgress, appeal: Appeal) -> Iterator[Step]:
    if application := open_stay_application(appeal):
        note = f"{day_text(application.happened_on)}申立て。速やかに決定します（行政不服審査法第25条第7項）。"
        yield Step(
            "執行停止の申立てに対する決定", note=note, button=progress.button("決定を入力", "decide_stay", appeal.pk)
        )
    elif refusal := last_of(prefetches.of(appeal, "appeal_events"), EventKind.STAY_REFUSED):
        yield Step(refusal.get_kind_display(), done=True, note=day_text(refusal.happened_on))
    if needs_stay_answer(appeal):
        button = _button(progress, appeal, EventKind.STAY_ANSWERED)
        yield Step("申立人への結果の通知", note="書面を別に作成して通知し、その日を登録します。", button=button)


def hearing_duty_steps(progress: RequestProgress, appeal: Appeal) -> Iterator[Step]:
    """Yield the steps for the office's outstanding hearing duties: forwarding submissions and scheduling an oral
    hearing.
    """
    if owes_forwarding(appeal):
        button = _button(progress, appeal, EventKind.FORWARDED)
        yield Step("反論書・意見書の送付", note="他の関係人に送付します（行政不服審査法第30条第3項）。", button=button)
    if (hearing := open_oral_hearing(prefetches.of(appeal, "appeal_events"))) and not hearing.due_on:
        links = _link(progress, appeal, EventKind.ORAL_HELD) + _link(progress, appeal, EventKind.ORAL_DROPPED)
        yield Step("口頭意見陳述の期日の指定", links=links, button=_button(progress, appeal, EventKind.ORAL_SET))


def board_duty_steps(progress: RequestProgress, appeal: Appeal) -> Iterator[Step]:
    """Yield the steps for what the review board (審査会) does after its opinion: sending copies and publishing it.

    These are the board's duties, so they block neither the ruling nor the closing.
    """
    for kind in BY_THE_BOARD:
        if event := last_of(prefetches.of(appeal, "appeal_events"), kind):
            yield Step(str(kind.label), done=True, note=day_text(event.happened_on))
        elif not progress.is_closed:
            note = "審査会が行います（行政不服審査法第79条、第81条第3項）。"
            yield Step(str(kind.label), optional=True, note=note, links=_link(progress, appeal, kind))


def _link(progress: RequestProgress, appeal: Appeal, kind: EventKind, label: str = "") -> list[StepLink]:
    links = progress.links(label or EVENT_LABELS[kind].button, "record_appeal_event", appeal.pk)
    return [StepLink(link.label, f"{link.url}?kind={kind}") for link in links]


def _button(progress: RequestProgress, appeal: Appeal, kind: EventKind, label: str = "") -> Button | None:
    return next((Button(link.label, link.url) for link in _link(progress, appeal, kind, label)), None)
