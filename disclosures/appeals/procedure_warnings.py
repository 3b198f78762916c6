"""Warnings about an appeal's procedure, such as a late filing or an incomplete hearing."""

from calendar import monthrange
from collections.abc import Sequence
from datetime import date, timedelta

from disclosures.appeals.current_decision import decision_in_force
from disclosures.appeals.event_labels import OUTSIDE_THE_HEARING
from disclosures.appeals.notices import required_notices
from disclosures.appeals.rules import CONCLUSION_TOLD, DEFENCE_TOLD, NOTICES, parties_of
from disclosures.appeals.stays import open_stay_application
from disclosures.cases import prefetches
from disclosures.deadlines.office_days import OfficeDays
from disclosures.models import ENDINGS, Appeal, AppealEvent, EventKind, OutcomeKind, RequestStatus
from nerima_core.common.wareki import format_date

TIME_TO_REPLY = timedelta(weeks=3)  # no source defines 相当の期間 (a reasonable period); editable
_DAY = timedelta(days=1)
_ARTICLES = {DEFENCE_TOLD: "第29条第5項", CONCLUSION_TOLD: "第41条第3項"}


def term_end(day: date, months: int) -> date:
    """Return the last day of a period of `months` that begins on the day after `day`, moved past closed days."""
    first = day + _DAY
    year, month = divmod(first.year * 12 + first.month - 1 + months, 12)
    length = monthrange(year, month + 1)[1]
    last = date(year, month + 1, length) if first.day > length else date(year, month + 1, first.day) - _DAY
    return OfficeDays().open_day(last)


def late_filing_warning(appeal: Appeal) -> str:
    """Return a warning if the appeal was filed after the time limits of 行政不服審査法第18条, else "".

    An appeal against inaction (不作為) has no time limit.
    """
    if appeal.outcome is None:
        return ""
    appeal.outcome.case = appeal.case
    decision = decision_in_force(appeal.outcome, appeal.filed_on)
    told_on = decision.told_on
    if appeal.is_by_third_party:
        heard = next((party.third_party for party in parties_of(appeal)[:1]), None)
        told_on = heard.told_on if heard and decision.appeal is None else None
    for since, months, words in (
        (decision.decided_on, 12, "決定の日の翌日から1年"),
        (told_on, 3, "決定を通知した日の翌日から3か月"),
    ):
        # No month is shorter than 28 days, so a timely appeal needs no query for closed days.
        if (
            since
            and since + 28 * months * _DAY < appeal.filed_on
            and appeal.filed_on > (last := term_end(since, months))
        ):
            return (
                f"{words}（{format_date(last)}まで）を経過した審査請求です。決定を知った日、送付に要した日数および"
                "正当な理由の有無を確認し、期間を経過しているときは却下の裁決をします（行政不服審査法第18条、第45条第1項）。"
            )
    return ""


def last_of(events: Sequence[AppealEvent], *kinds: EventKind) -> AppealEvent | None:
    """Return the last of the `events` that has one of the `kinds`, or None."""
    return next((one for one in reversed(events) if one.kind in kinds), None)


def open_order(events: Sequence[AppealEvent]) -> AppealEvent | None:
    """Return the order to correct the appeal (補正命令) that is still unanswered, or None."""
    last = last_of(events, EventKind.ORDER, EventKind.CORRECTED)
    return last if last and last.kind == EventKind.ORDER else None


def open_oral_hearing(events: Sequence[AppealEvent]) -> AppealEvent | None:
    """Return the latest event of an oral hearing that is still to be held, or None.

    This is the application for the hearing, or the event that scheduled it for its `due_on`.
    """
    pending_kinds = (EventKind.ORAL_ASKED, EventKind.ORAL_SET)
    last = last_of(events, *pending_kinds, EventKind.ORAL_HELD, EventKind.ORAL_DROPPED)
    return last if last and last.kind in pending_kinds else None


def owes_forwarding(appeal: Appeal) -> bool:
    events = prefetches.of(appeal, "appeal_events")
    last = last_of(events, EventKind.REBUTTAL, EventKind.OPINION, EventKind.FORWARDED)
    return bool(last and last.kind != EventKind.FORWARDED and any(party.joined_on for party in parties_of(appeal)))


def last_day_of_hearing(appeal: Appeal) -> date:
    """Return the latest date of the hearing's events and of the letters sent in it, or else the appeal's
    filing date.
    """
    sent = appeal.parties.standing().values_list("order_told_on", DEFENCE_TOLD, CONCLUSION_TOLD)
    events = appeal.events.standing().exclude(kind__in=OUTSIDE_THE_HEARING)
    days = [*events.values_list("happened_on", flat=True), *(day for row in sent for day in row)]
    return max(filter(None, days), default=appeal.filed_on)


def pending_hearing_matters(appeal: Appeal, on: date) -> list[str]:
    """Return a sentence for each matter that is still pending in the appeal's hearing on the day `on`."""
    events = prefetches.of(appeal, "appeal_events")
    found = []
    if open_stay_application(appeal):
        found.append("執行停止の申立てに対する決定をしていません（行政不服審査法第25条第7項）。")
    if (order := open_order(events)) and order.due_on:
        found.append(f"補正命令（期限は{format_date(order.due_on)}）に対する補正が未登録です。")
    period = last_of(events, EventKind.PERIOD, EventKind.REBUTTAL, EventKind.NO_REBUTTAL)
    days = [period.due_on] if period else [one.reply_by for one in parties_of(appeal) if one.defence_told_on]
    if on <= (last := max(filter(None, days), default=date.min)):
        found.append(f"反論書の提出期限（{format_date(last)}）が経過していません。")
    if owes_forwarding(appeal):
        found.append("反論書または意見書を、他の関係人に送付していません（行政不服審査法第30条第3項）。")
    if open_oral_hearing(events):
        found.append("申立てのあった口頭意見陳述を実施していません（行政不服審査法第31条第1項）。")
    return found


def why_moot(appeal: Appeal) -> str:
    """Return a warning that the appeal is moot if the office has since done what the requester demands, else ""."""
    if appeal.ruled_on or appeal.is_by_third_party:
        return ""
    if appeal.outcome is None:
        outcomes = prefetches.active_rows(appeal.case, "outcomes")
        is_met = appeal.case.status != RequestStatus.OPEN and all(
            one.notified_on or one.kind in ENDINGS for one in outcomes
        )
    else:
        appeal.outcome.case = appeal.case
        now = decision_in_force(appeal.outcome).successor
        is_met = bool(now and now.notified_on and now.kind in (OutcomeKind.FULL, OutcomeKind.ACCEPTED))
    return (
        "審査請求の対象は、既に解消しています。取下げの意向を確認し、取下げがないときは裁決します。" if is_met else ""
    )


def omissions(appeal: Appeal, on: date) -> list[str]:
    """Return a sentence for each hearing step that a ruling on the merits would skip. For appeals without a ruling."""
    unsent = {name for party in parties_of(appeal) for name in required_notices(party) if getattr(party, name) is None}
    sentences = [
        f"「{NOTICES[name]}」が未了です（行政不服審査法{article}）。"
        for name, article in _ARTICLES.items()
        if name in unsent
    ]
    if DEFENCE_TOLD in unsent:
        sentences.insert(1, "反論書を提出する機会を与えていません（行政不服審査法第30条）。")
    return sentences + pending_hearing_matters(appeal, on)
