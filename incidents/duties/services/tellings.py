"""報告・通知先: entered, put right, and taken out with a reason; the letter that went out is never exchanged."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction

from incidents.cases.services.rows import locked_row
from incidents.duties.standing import duties_of
from incidents.follow_up_notices.sent_notices import COMMISSION
from incidents.follow_up_notices.services import record_telling
from incidents.keeping import LETTER
from incidents.models import ActorKind, Audience, Incident, Means, Reach, Statement, Telling
from nerima_core.dispatches.models import Dispatch
from nerima_core.files.forms import Upload
from nerima_core.files.services import store
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize

TELLING_FIELDS = ("audience", "name", "told_on", "by_whom", "means", "persons", "asked", "note")
_OF_A_SENDING = ("audience", "told_on", "means", "is_commission", "report_kind")


@transaction.atomic
def edit_tellings(
    incident: Incident,
    *,
    values: Mapping[str, Any],
    on: date,
    actor: Actor,
    letter: Upload | None = None,
) -> Telling:
    """報告・通知先の登録: `values` of TELLING_FIELDS; `letter`: the PDF that went out, kept as it is. `on`: today.

    `values` may name `made_by`, and a `reach`, without which nobody counts as told. Raises ValidationError (told
    before there was anything to tell, or on a day to come; more persons than the group has), FileRefused.
    """
    incident = lock_and_authorize(incident, actor, "edit_tellings")
    row = Telling(incident=incident, **values)
    _check(row, on)
    row.full_clean()
    _require_room(row, on)
    if letter is not None:
        row.letter = store(letter.name, letter.content, actor=actor, purpose=LETTER)
    row.save_as(actor, action="edit_tellings")
    record_telling(row, actor=actor, action="edit_tellings")
    return row


@transaction.atomic
def edit_telling(row: Telling, *, values: Mapping[str, Any], on: date, actor: Actor) -> Telling:
    """報告・通知先の編集: all but the letter, and what a paper's sending owns. Raises RowGone, ValidationError."""
    row = locked_row(row, actor, "edit_telling")
    sending = sendings_of(row.incident).get(row.pk)
    if sending and any(values[name] != getattr(row, name) for name in _OF_A_SENDING if name in values):
        raise ValidationError("書類の送付の記録です。日付や方法の誤りは、「送付を修正」で訂正します。")
    if values.get("reach") == Reach.UNDELIVERED != row.reach:
        raise ValidationError({"reach": "不達は、通知した行を残したまま、新しい行として追加してください。"})
    reach, persons = row.reach, row.persons or 0
    reached = (row.audience, row.reach, row.persons)
    is_unasked = row.is_commission is None
    for name, value in values.items():
        setattr(row, name, value)
    _check(row, on)
    if is_unasked and row.audience != Audience.STATE:  # the history would show an answer that nobody gave
        row.is_commission = None
    if row.reach != reach or (row.persons or 0) > persons:
        is_counted = reach in (Reach.OWED, Reach.ADDED, Reach.RETURNED) or reach == Reach.UNDELIVERED == row.reach
        _require_room(row, on, persons if is_counted and row.reach != Reach.TOLD else 0)
    letter = Statement.objects.get(pk=sending.row) if sending and row.audience == Audience.PERSONS else None
    if letter and row.persons and row.persons != persons and not row.reach:  # else only this line would have the number
        row.reach = (letter.coverage or {}).get("reach") or Reach.OWED
    row.store_as(actor, action="edit_telling", public_text="", is_worded=False)  # it worded the former facts
    # Neither a reworded note nor a letter's corrected number tells anybody of later facts.
    if reached != (row.audience, row.reach, row.persons) and letter is None:
        record_telling(row, actor=actor, action="edit_telling")
    return row


@transaction.atomic
def remove_telling(row: Telling, *, reason: str, actor: Actor) -> Telling:
    """報告・通知先の取消し: it stays in the trail, with its letter. Raises ReasonRequired, RowGone, DomainError."""
    row = locked_row(row, actor, "remove_telling")
    if row.pk in sendings_of(row.incident):
        raise DomainError("書類の送付の記録です。送付していない場合は、書類のページの「未送付に戻す」で取り消します。")
    if not reason.strip():
        raise ReasonRequired(rules.RULES["remove_telling"].label)
    row.is_removed = True
    return row.save_as(actor, action="remove_telling", reason=reason)


def sendings_of(incident: Incident) -> dict[int, Dispatch]:
    """Return the Dispatch of each sent paper that has a line, by the key of that line."""
    dispatches = Dispatch.objects.filter(kind=Statement.PAPER_KIND, case=incident.pk, options__has_key="telling")
    return {dispatch.options["telling"]: dispatch for dispatch in dispatches if dispatch.effective_sent_on}


def _require_room(row: Telling, on: date, own: int = 0) -> None:
    """Its group had that many on its day; nor may it take the place of those whom later entries left owed."""
    if not row.reach or not (now := duties_of(row.incident, on).notice).articles:
        return
    then = duties_of(row.incident, min(row.told_on.end or on, on)).notice.groups
    for groups in (then, now.groups) if row.reach == Reach.OWED and now.is_open else (then,):
        if why := groups.why_not(row.reach, row.persons, own, is_letter=row.means == Means.LETTER):
            raise ValidationError({"persons": why})


def _check_commission(row: Telling) -> None:
    """A 速報 or 確報 goes to the Commission, which is a body of the state and needs no typed name."""
    row.is_commission = bool(row.is_commission or row.report_kind)
    if row.is_commission and row.audience != Audience.STATE:
        raise ValidationError({"audience": f"{COMMISSION}への報告は、相手を「国」にしてください。"})
    if row.is_commission:
        row.name = row.name or COMMISSION


def _check(row: Telling, on: date) -> None:
    """Nothing is told before it happened or was known, nor before the day has come (ValidationError)."""
    if row.reach == Reach.UNDELIVERED and not (row.persons and row.audience == Audience.PERSONS):
        raise ValidationError({"persons": "不達は、相手を「本人」にして、届かなかった人数を入力してください。"})
    if row.audience != Audience.PERSONS or not row.persons or row.means == Means.WEB:
        row.reach = ""  # a posting is a substitute measure at most
    _check_commission(row)
    incident = row.incident
    told = row.told_on
    earliest = {"発生日": incident.occurred_on}
    if (row.made_by or incident.actor) == ActorKind.WARD:  # a contractor may apologise before it tells the ward
        earliest["所管課が知った日"] = incident.department_knew_on
    for label, day in earliest.items():
        if told.end and day.start and told.end < day.start:
            raise ValidationError({"told_on": f"報告・通知日（{told.text}）が、{label}（{day.text}）より前です。"})
    if told.start and told.start > on:
        raise ValidationError({"told_on": f"報告・通知日（{told.text}）は、未来の日付です。"})
