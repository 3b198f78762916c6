"""Saves the minutes editor (会議要録): header fields, utterances and a pasted transcript in one step."""

from collections.abc import Mapping, Sequence
from typing import Any

from django.db import transaction

from councils.meetings.locks import lock_meeting
from councils.minutes.services.attending_officials import ACTION, name_ward_speakers
from councils.minutes.services.generated_lines import redraft_headings, redraft_lines
from councils.minutes.services.minutes import edit_minutes, locked
from councils.minutes.services.utterances import edit_utterance, remove_utterance, write_utterance
from councils.minutes.transcript import Speech
from councils.models import Minutes, Utterance
from councils.models.minutes import LineKind
from nerima_core.history.errors import StaleEdit
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules


@transaction.atomic
def save_minutes(
    minutes: Minutes,
    *,
    actor: Actor,
    headings: Mapping[str, Any] | None = None,
    edited: Mapping[Utterance, Mapping[str, Any]] | None = None,
    removed: Sequence[Utterance] = (),
    pasted: Sequence[Speech] = (),
    heard: Sequence[int] = (),
    ward_side: Sequence[str] | None = None,
    explainers: Mapping[int, str] | None = None,
) -> list[Utterance]:
    """Save all edits to the minutes in one transaction, and return the added utterances.

    The instances must have the `lock` values with which they were loaded. Each speech in `pasted` is added under its
    agenda item, and `heard` has the item ids in the transcript's order. `ward_side` (the job titles of the attending
    officials) and `explainers` (who presented each item) are saved in the meeting's record.

    Raises StaleEdit, MemberNamed, ValidationError.
    """
    lock_meeting(minutes.meeting)  # The meeting is always locked before its minutes.
    stored = locked(minutes)
    rules.require(actor, "save_minutes", stored)
    if headings is not None and stored.lock != minutes.lock:
        raise StaleEdit(stored)
    # Do this first, so that automatically updated headings do not count as entered by hand.
    redraft_headings(stored, actor)
    if headings is not None:
        edit_minutes(stored, values=headings, lock=stored.lock, actor=actor)
    if ward_side is not None or explainers:
        name_ward_speakers(minutes.meeting, titles=ward_side, explainers=explainers, actor=actor)
    minutes = locked(minutes)
    if ward_side is not None and (text := "、".join(ward_side)) != minutes.ward_side:
        minutes.store_as(actor, action=ACTION, ward_side=text)
    for row, values in (edited or {}).items():
        edit_utterance(row, lock=row.lock, actor=actor, **values)
    redraft_lines(minutes, actor)
    added = _insert(minutes, pasted, actor) if pasted else []
    for row in Utterance.objects.filter(minutes=minutes, pk__in=[one.pk for one in removed]):
        remove_utterance(row, actor=actor)
    if added:
        redraft_lines(minutes, actor, heard=heard)
    return added


def _insert(minutes: Minutes, pasted: Sequence[Speech], actor: Actor) -> list[Utterance]:
    rows = list(minutes.utterances.filter(is_removed=False))
    added = [
        Utterance(minutes=minutes, speaker=speech.speaker, text=speech.text, item=speech.item, remark=speech.remark)
        for speech in pasted
    ]
    for speech, row in zip(pasted, added, strict=True):
        rows.insert(_place_for(speech, rows), row)
    for position, row in enumerate(rows):
        if row.pk is None:
            row.position = position
            write_utterance(row, actor, "add_utterance")
        elif row.position != position:
            row.position = position
            row.save_as(actor, action="add_utterance")
    return added


def _place_for(speech: Speech, rows: Sequence[Utterance]) -> int:
    """Return the index in `rows` at which to insert the speech: after its item's discussion, before the result.

    Speech without an agenda item goes last, or before the first item if it opens the meeting.
    """
    of_items = [at for at, row in enumerate(rows) if row.item_id]
    if speech.item is None:
        return of_items[0] if speech.opens and of_items else len(rows)
    own = [at for at in of_items if rows[at].item_id == speech.item.pk and rows[at].kind != LineKind.RESULT]
    return max(own or of_items, default=len(rows) - 1) + 1
