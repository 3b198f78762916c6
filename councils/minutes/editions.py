"""The published edition of minutes (会議要録), which stays online while a correction is drafted in the same rows."""

from collections import defaultdict
from collections.abc import Iterable
from copy import copy
from datetime import date
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet

from councils.models import AgendaItem, CorrectionStatus, Minutes, MinutesCorrection, MinutesStatus, Utterance
from councils.models.minutes import HEADINGS
from councils.models.minutes_corrections import PENDING
from nerima_core.history.conflicts import Difference

_SPOKEN = ("id", "position", "kind", "speaker", "text", "item_id", "remark")
_OPEN = MinutesCorrection.objects.filter(status=CorrectionStatus.OPEN)


def online() -> QuerySet[Minutes]:
    """Return the minutes that are publicly visible, including those with a correction in progress.

    Display them only through `as_published` and `published_utterances`.
    """
    is_out = Q(status=MinutesStatus.PUBLISHED) | Exists(_OPEN.filter(minutes=OuterRef("pk")))
    return Minutes.objects.filter(is_out, meeting__is_public=True)


def as_published(rows: Iterable[Minutes]) -> list[Minutes]:
    """Return copies of the minutes with their header fields as published, ignoring any draft correction.

    `rows` come from `online`. Never save the copies.
    """
    shown = [copy(row) for row in rows]
    snapshots = _snapshots(shown)
    for row in shown:
        vars(row).update(snapshots[row.pk]["headings"] if row.pk in snapshots else {})
    return shown


def published_utterances(rows: Iterable[Minutes]) -> dict[int, list[Utterance]]:
    """Return a dict from minutes id to the utterances as published, in order.

    The agenda items are the current ones, so making an item non-public hides it immediately.
    """
    rows = list(rows)
    snapshots = _snapshots(rows)
    found: dict[int, list[Utterance]] = defaultdict(list)
    current = [row.pk for row in rows if row.pk not in snapshots]
    for one in Utterance.objects.filter(minutes__in=current, is_removed=False).select_related("item"):
        found[one.minutes_id].append(one)
    items = AgendaItem.objects.in_bulk({one["item_id"] for kept in snapshots.values() for one in kept["said"]} - {None})
    for pk, kept in snapshots.items():
        found[pk] = [
            Utterance(
                kind=said.get("kind", ""), speaker=said["speaker"], text=said["text"], item=items.get(said["item_id"])
            )
            for said in kept["said"]
        ]
    return found


def _snapshots(rows: Iterable[Minutes]) -> dict[int, Any]:
    drafts = [row.pk for row in rows if row.status != MinutesStatus.PUBLISHED]
    return dict(_OPEN.filter(minutes__in=drafts).values_list("minutes", "before"))


def published_corrections(minutes: Minutes) -> QuerySet[MinutesCorrection]:
    """Return the published corrections of the minutes, oldest first."""
    return minutes.corrections.filter(status=CorrectionStatus.PUBLISHED).defer("before")


def pending_correction(minutes: Minutes) -> MinutesCorrection | None:
    """Return the correction being drafted for the minutes, or None, whether or not the minutes are still online."""
    return minutes.corrections.filter(status__in=PENDING).first()


def snapshot(minutes: Minutes) -> dict[str, Any]:
    """Return a JSON-serializable dict of everything in the minutes that a correction can change."""
    return {
        "headings": {name: getattr(minutes, name) for name in HEADINGS},
        "said": list(minutes.utterances.filter(is_removed=False).values(*_SPOKEN)),
        "settled_on": minutes.settled_on and minutes.settled_on.isoformat(),
        "published_on": minutes.published_on and minutes.published_on.isoformat(),
        "return_reason": minutes.return_reason,
    }


def date_before_correction(correction: MinutesCorrection, name: str) -> date:
    """Return the minutes' date field `name` (`settled_on` or `published_on`) as it was before the correction."""
    return date.fromisoformat(correction.before[name])


def changes(correction: MinutesCorrection) -> list[Difference]:
    """Return the differences between the draft correction and the published minutes, ignoring unprinted remarks."""
    before, now = correction.before, snapshot(correction.minutes)
    labels = {field.name: str(field.verbose_name) for field in Minutes._meta.fields}
    found = [Difference(labels[name], before["headings"][name], now["headings"][name]) for name in HEADINGS]
    old, new = ({one["id"]: one for one in state["said"]} for state in (before, now))
    titles = dict(correction.minutes.meeting.items.values_list("pk", "title"))
    for pk in new | old:
        found.append(Difference("発言", _utterance_text(old.get(pk)), _utterance_text(new.get(pk))))
        if pk in old and pk in new and old[pk]["item_id"] != new[pk]["item_id"]:
            was, becomes = (titles.get(state[pk]["item_id"], "議題なし") for state in (old, new))
            found.append(Difference(f"「{new[pk]['text'][:20]}」の議題", was, becomes))
    if [pk for pk in old if pk in new] != [pk for pk in new if pk in old]:
        found.append(Difference("発言の順序", "公開時の順序", "並べ替えあり"))
    return [one for one in found if one.before != one.after]


def _utterance_text(said: dict[str, Any] | None) -> str:
    if not said:
        return ""
    return f"（{said['speaker']}）{said['text']}" if said["speaker"] else str(said["text"])
