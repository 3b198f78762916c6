"""Services for serving a written ruling that cannot be sent by public notice (公示送達, 行政不服審査法第51条第2項,
第3項).
"""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.appeals.effective_dates import NOTICE_PERIOD, deemed_served_on, public_notice_of
from disclosures.appeals.notices import required_notices
from disclosures.appeals.rules import RULING_TOLD
from disclosures.appeals.services.parties import notify_party
from disclosures.cases import prefetches
from disclosures.cases.services.entries import write
from disclosures.cases.services.rows import locked_row, require_day
from disclosures.models import AppealEvent, AppealParty, EventKind, Letter, LetterKind
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import Dispatch, Way
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.after_issue import record_sending
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor


@transaction.atomic
def begin_public_notice(party: AppealParty, *, happened_on: date, note: str, on: date, actor: Actor) -> AppealEvent:
    """Record the start of a public notice (公示送達) that serves an appeal's ruling on a party who cannot be reached.

    `note` says why the ruling cannot be sent. Raises DomainError, WrongDay or ValidationError.
    """
    party = _unserved(party, actor, "begin_public_notice")
    if public_notice_of(party):
        raise DomainError("公示送達を開始済みです。日付の誤りは、「処理の経過」で登録を取り消してから改めます。")
    if party.letters.filter(kind=LetterKind.RULING, status=PaperStatus.DRAFT).exists():
        raise DomainError("裁決書が下書きです。発出してから、登録してください。")
    require_day(party.case, "公示を始めた日", happened_on, on)
    first = required_notices(party)[RULING_TOLD]
    if dispatch := _dispatch_of(party):
        first = max([first, dispatch.paper_day, *(returned_on for _, returned_on in dispatch.returned_days)])
    if happened_on < first:
        message = f"裁決、裁決書の発出および返戻の後の日（{format_date(first)}以後）にしてください。"
        raise ValidationError({"happened_on": message})
    if not note.strip():
        raise ValidationError({"note": "裁決書の謄本を送付できない理由を入力してください。"})
    event = AppealEvent(case=party.case, appeal=party.appeal, party=party, kind=EventKind.POSTED)
    days = {"happened_on": happened_on, "due_on": happened_on + NOTICE_PERIOD}
    write(event, actor, "begin_public_notice", days, {"note": note})
    return event


@transaction.atomic
def complete_public_notice(party: AppealParty, *, on: date, actor: Actor) -> AppealParty:
    """Record that an appeal's ruling was served on the party by public notice (公示送達). Raises DomainError.

    It counts as sent on the day after the notice's two-week period, however late this is entered.
    """
    party = _unserved(party, actor, "complete_public_notice")
    if (notice := public_notice_of(party)) is None:
        raise DomainError("公示送達の開始が未登録です。先に、公示を始めた日を登録してください。")
    served_on = deemed_served_on(notice)
    if on < served_on:
        raise DomainError(f"2週間が経過していません。{format_date(served_on)}以後に登録してください。")
    if dispatch := _dispatch_of(party):
        record_sending(dispatch, sent_on=served_on, way=Way.PUBLIC, tracking_number="", on=on, actor=actor)
    return notify_party(party, days={RULING_TOLD: served_on}, on=on, actor=actor)


def _unserved(party: AppealParty, actor: Actor, action: str) -> AppealParty:
    party = locked_row(party, actor, action)
    if party.appeal.is_removed or RULING_TOLD not in required_notices(party):
        raise DomainError("この関係人に送達する裁決書はありません。")
    if party.ruling_told_on:
        raise DomainError("裁決書を送付済みです。届かずに戻ったときは、先に返戻を登録してください。")
    return party


def _dispatch_of(party: AppealParty) -> Dispatch | None:
    letter = prefetches.last_issued(party.case, LetterKind.RULING, party=party)
    return Dispatch.objects.of(Letter.PAPER_KIND, letter.pk).first() if letter else None
