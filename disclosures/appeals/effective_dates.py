"""Works out when a ruling takes effect.

That is when it is served, by a certified copy (謄本) or by public notice (行政不服審査法第51条).
"""

from datetime import date, timedelta

from disclosures.appeals.rules import is_won, overturns, parties_of, rulings_on
from disclosures.appeals.stays import last_stay, third_party_appeals
from disclosures.cases import prefetches
from disclosures.models import Appeal, AppealEvent, AppealParty, LetterKind, Outcome, PartyRole
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.papers import PaperStatus

NOTICE_PERIOD = timedelta(weeks=2)
# 令和5年法律第63号 changed the method for notices from this day on (附則第2条), and kept the two weeks.
_PRESENT_METHOD_FROM = date(2026, 5, 21)
_PRESENT_METHOD = (
    "総務省令で定める方法で不特定多数の者が閲覧できるようにするとともに、"
    "事務所の掲示場に掲示するか、事務所に設置した電子計算機の画面で閲覧できるようにします。"
)
_FORMER_METHOD = "掲示場に掲示し、かつ、官報その他の公報または新聞紙に少なくとも1回掲載します。"


def notice_methods(ruled_on: date, today: date) -> str:
    """Return guidance on how the law requires an appeal's ruling to be served by public notice (公示送達).

    The method changed on a fixed date. Both methods are described if it lies after `ruled_on` and not after `today`.
    """
    if today < _PRESENT_METHOD_FROM:
        return _FORMER_METHOD
    if ruled_on >= _PRESENT_METHOD_FROM:
        return _PRESENT_METHOD
    return f"{_PRESENT_METHOD}{format_date(_PRESENT_METHOD_FROM)}より前の公示では、{_FORMER_METHOD}"


def public_notice_of(party: AppealParty) -> AppealEvent | None:
    events = prefetches.of(party.appeal, "appeal_events")
    return next((event for event in events if event.party_id == party.pk), None)


def deemed_served_on(notice: AppealEvent) -> date:
    """Return the day on which an appeal's ruling counts as served by public notice (公示送達).

    That is the day after a two-week period, which counts from the day after the notice began.
    """
    return notice.happened_on + NOTICE_PERIOD + timedelta(days=1)


def effective_on(appeal: Appeal) -> date | None:
    """Return the earliest day on which the appeal's ruling takes effect, or None until it has been sent.

    The ruling must have been sent to the appellant, and also to the requester if a third party has won.
    """
    days = [
        party.ruling_told_on
        for party in parties_of(appeal)
        if party.role == PartyRole.APPELLANT or (party.is_requester and overturns(appeal))
    ]
    return None if None in days else max(filter(None, days), default=None)


def why_ineffective(outcome: Outcome, day: date) -> str:
    """Return a message if disclosing on `day` would rely on a ruling that has not been served yet, else "".

    A written ruling (裁決書) that was made outside this system and has no service date does not block, since nothing is
    known about it.
    """
    won = [appeal for appeal in rulings_on(outcome) if is_won(appeal)]
    stayed = [appeal for appeal in third_party_appeals(outcome) if (stay := last_stay(appeal)) and not stay.is_lifted]
    for appeal in (*won, *stayed):
        if appeal.ruled_on is None or appeal.is_withdrawn or day < appeal.ruled_on:
            continue
        served_on = effective_on(appeal)
        is_early = day < served_on if served_on else _is_being_served(appeal)
        if is_early:
            return (
                "裁決は、送達されるまで効力を生じません（行政不服審査法第51条第1項）。"
                "裁決書の送付を登録し、その日以後に実施してください。"
            )
    return ""


def _is_being_served(appeal: Appeal) -> bool:
    return any(map(public_notice_of, parties_of(appeal))) or any(
        letter.appeal_id == appeal.pk and letter.kind == LetterKind.RULING and letter.status != PaperStatus.DROPPED
        for letter in prefetches.all_rows(appeal.case, "letters")
    )
