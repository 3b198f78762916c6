"""Takes a logged change of a partner's name or address back out of the partner register."""

from datetime import date
from itertools import pairwise
from typing import cast

from nerima_core.common.row_fields import date_in
from registry.activities.entry_updates.sources import Cause
from registry.activities.models import EntryUpdate
from registry.records.models import Partner

Event = dict[str, str]  # a row of `Partner.detail_changes`


def entry_updates_of(partner: Partner, event: Event) -> list[EntryUpdate]:
    """Return the entry updates (一括反映), done or scheduled, of the partner's changes on the event's day.

    The latest comes first.
    """
    cause = Cause("partner", cast(date, date_in(event, "since").start), "", partner.pk)
    return list(EntryUpdate.objects.filter(cause=cause.key, is_undone=False).order_by("-pk"))


def remove_filed_change(partner: Partner, event: Event) -> None:
    """Make the partner what it would be if the record that logged `event` had never been accepted. Does not save.

    What the office has changed since then stays.
    """

    def has_event(row: Partner) -> bool:
        return any(other["sheet"] == event["sheet"] for other in row.detail_changes)

    writes = pairwise(partner.history.order_by("history_id"))
    *_, (before, after) = (pair for pair in writes if has_event(pair[1]) and not has_event(pair[0]))
    position = partner.detail_changes.index(event)
    later = partner.detail_changes[position + 1 :]
    if event["new_name"] == partner.name:
        restore_name(partner, before)
    elif event["new_name"]:
        _skip_former_name(partner, event)
    if partner.address == after.address:
        partner.address = before.address
    for part in ("name", "address"):
        following = next((other for other in later if other[f"old_{part}"]), None)
        if following and following[f"old_{part}"] == event[f"new_{part}"]:
            following[f"old_{part}"] = event[f"old_{part}"]
    del partner.detail_changes[position]


def restore_name(partner: Partner, before: Partner) -> None:
    """Give the partner the name of its history row `before`, which is then a former name only if it was one there."""
    partner.name = before.name
    if all(row["name"] != before.name for row in before.former_names):
        partner.former_names = [row for row in partner.former_names if row["name"] != before.name]


def _skip_former_name(partner: Partner, event: Event) -> None:
    """Let the name before `event` last until the day on which the event's own name was replaced."""
    if skipped := next((row for row in partner.former_names if row["name"] == event["new_name"]), None):
        others = (row for row in partner.former_names if row != skipped)
        partner.former_names = [
            row | {"until": skipped["until"]} if row["name"] == event["old_name"] else row for row in others
        ]
