"""Saving the page on which the whole 会議要録 is edited: headings, utterances and a pasted transcript at once."""

from collections.abc import Mapping, Sequence
from typing import Any
from uuid import UUID

from django.db import transaction

from councils.minutes.drafting import is_result_line
from councils.minutes.services.minutes import edit_minutes, locked
from councils.minutes.services.utterances import edit_utterance, remove_utterance, write_utterance
from councils.minutes.transcript import Speech
from councils.models import AgendaItem, Minutes, Utterance
from history.once import once
from history.writing import Actor
from organization import rules


@transaction.atomic
def save_minutes(
    minutes: Minutes,
    *,
    actor: Actor,
    headings: Mapping[str, Any] | None = None,
    edited: Mapping[Utterance, Mapping[str, Any]] | None = None,
    removed: Sequence[Utterance] = (),
    pasted: Sequence[Speech] = (),
    after: Utterance | None = None,
    token: UUID | None = None,
) -> list[Utterance]:
    """All of it or nothing; returns the utterances that were added. The rows carry the locks that they were read with.

    `pasted` goes behind `after`, else each speech to its item. The same `token` again adds nothing.
    Raises StaleEdit, AlreadySent, MemberNamed, ValidationError.
    """
    rules.require(actor, "save_minutes", locked(minutes))
    if headings is not None:
        edit_minutes(minutes, values=headings, lock=minutes.lock, actor=actor)
    for row, values in (edited or {}).items():
        edit_utterance(row, lock=row.lock, actor=actor, **values)
    is_repeated = bool(pasted and token) and Utterance.objects.filter(token=token).exists()
    added = _insert(minutes, pasted, after, token, actor) if pasted else []
    for row in Utterance.objects.filter(minutes=minutes, pk__in=[one.pk for one in removed]):
        remove_utterance(row, actor=actor)
    return [] if is_repeated else added


@once()
def _insert(
    minutes: Minutes, pasted: Sequence[Speech], after: Utterance | None, token: UUID | None, actor: Actor
) -> list[Utterance]:
    if token is not None and (first := Utterance.objects.filter(token=token).first()):
        return [first]
    rows = list(minutes.utterances.filter(is_removed=False))
    added = [Utterance(minutes=minutes, **vars(speech)) for speech in pasted]
    added[0].token = token
    if after is not None and after in rows:
        at = rows.index(after) + 1
        item = rows[at - 1].item  # what follows a closed item must not be published for want of one
        for row in added:
            item = row.item = row.item or item
        rows[at:at] = added
    else:
        rows = _merged(rows, added)
    for position, row in enumerate(rows):
        if row.pk is None:
            row.position = position
            write_utterance(row, actor, "add_utterance")
        elif row.position != position:
            row.position = position
            row.save_as(actor, action="add_utterance")
    return added


def _merged(rows: list[Utterance], added: list[Utterance]) -> list[Utterance]:
    """The pasted order is kept. A text without any title goes to the end; words before the first title, to the top."""
    if not any(row.item for row in added):
        return [*rows, *added]
    at, last = 0, None
    for row in added:
        if row.item is None or row.item != last:
            at = max(at, _place_for(row.item, rows))
        rows.insert(at, row)
        at, last = at + 1, row.item
    return rows


def _place_for(item: AgendaItem | None, rows: Sequence[Utterance]) -> int:
    """Behind what is there of the item, and before its result."""
    if item is None:
        return next((at for at, row in enumerate(rows) if row.item_id), len(rows))
    own = [at for at, row in enumerate(rows) if row.item_id == item.pk]
    if not own:
        return 0
    return own[-1] if is_result_line(rows[own[-1]].text) else own[-1] + 1
