"""Works out which outside events an appeal awaits, and until when, for the case page and the home page."""

from collections.abc import Iterator
from datetime import date, timedelta
from enum import Enum
from typing import NamedTuple

from disclosures.appeals.effective_dates import NOTICE_PERIOD, public_notice_of
from disclosures.appeals.procedure_warnings import TIME_TO_REPLY, last_of, open_oral_hearing, open_order
from disclosures.appeals.rules import parties_of
from disclosures.cases import prefetches
from disclosures.models import Appeal, AppealParty, EventKind, PartyRole
from nerima_core.dispatches.models import Status
from nerima_core.dispatches.papers import PaperStatus

_TIME_TO_REVIEW = timedelta(days=90)  # the board has no deadline; the office may move this day


class Expected(Enum):
    """A kind of outside event that an appeal awaits, with its heading and the office's action once it is overdue."""

    CORRECTION = "審査請求人の補正を待っています", "補正されない審査請求に対応する"
    REBUTTAL = "審査請求人の反論書を待っています", "反論書の提出の有無を確認する"
    ORAL_HEARING = "口頭意見陳述の期日を待っています", "口頭意見陳述の結果を登録する"
    REPORT = "審査会の答申を待っています", "審査会に審議の状況を確認する"
    PUBLIC_NOTICE = "公示送達の期間の経過を待っています", "公示送達の完了を登録する"

    def __init__(self, heading: str, late_verb: str) -> None:
        self.heading = heading
        self.late_verb = late_verb


class AppealWait(NamedTuple):
    expected: Expected
    since: date
    until: date


def waits_of(appeal: Appeal, today: date) -> Iterator[AppealWait]:
    parties = parties_of(appeal)
    if appeal.ruled_on:
        yield from filter(None, map(public_notice_wait, parties))
        return
    events = prefetches.of(appeal, "appeal_events")
    appellant = next((party for party in parties if party.role == PartyRole.APPELLANT), None)
    if appellant and not (appellant.conclusion_told_on or appeal.reported_on):
        # Once the review board (審査会) is consulted, an expired deadline of the appellant needs no follow-up.
        yield from (wait for wait in _for_the_appellant(appellant) if today <= wait.until or not appeal.consulted_on)
    if (hearing := open_oral_hearing(events)) and hearing.due_on:
        yield AppealWait(Expected.ORAL_HEARING, hearing.happened_on, hearing.due_on)
    if appeal.consulted_on and not appeal.reported_on:
        yield AppealWait(
            Expected.REPORT, appeal.consulted_on, appeal.review_on or appeal.consulted_on + _TIME_TO_REVIEW
        )


def _for_the_appellant(appellant: AppealParty) -> Iterator[AppealWait]:
    events = prefetches.of(appellant.appeal, "appeal_events")
    if (order := open_order(events)) and order.due_on and appellant.order_told_on:
        yield AppealWait(Expected.CORRECTION, appellant.order_told_on, order.due_on)
    if sent_on := appellant.defence_told_on:
        latest = last_of(events, EventKind.PERIOD, EventKind.REBUTTAL, EventKind.NO_REBUTTAL)
        until = latest.due_on if latest else appellant.reply_by or sent_on + TIME_TO_REPLY
        if until:
            yield AppealWait(Expected.REBUTTAL, sent_on, until)


def public_notice_wait(party: AppealParty) -> AppealWait | None:
    if party.ruling_told_on or (notice := public_notice_of(party)) is None:
        return None
    return AppealWait(Expected.PUBLIC_NOTICE, notice.happened_on, notice.happened_on + NOTICE_PERIOD)


def paper_stages(appeal: Appeal) -> set[str]:
    """Return the workflow stages (`Dispatch.stage`) of the appeal's draft letters and its issued but unsent ones."""
    letters = [letter for letter in prefetches.all_rows(appeal.case, "letters") if letter.appeal_id == appeal.pk]
    return {letter.stage for letter in letters if letter.status == PaperStatus.DRAFT or letter.stage == Status.ISSUED}
