"""Shows a change to an incident's counts (件数・人数) as one history line, although count rows are replaced, not
edited.
"""

from dataclasses import replace

from incidents.models import Counted, Incident, Quantity
from incidents.models.quantities import count_words
from nerima_core.history import changes

_LABELS = {Counted.AFFECTED: "件数・人数", Counted.HANDLED: "取扱数"}


def subject_of(row: Quantity) -> str:
    return f"件数・人数（{row}）"


def with_count_changes(entries: list[changes.HistoryEntry], incident: Incident) -> list[changes.HistoryEntry]:
    """Return the incident's history entries, with edits to its counts of cases and persons shown as before and after.

    That summary, one per HTTP request, replaces the changes to the single count rows.
    """
    trail = list(Quantity.history.filter(incident=incident).order_by("history_id"))
    removals = tuple(subject_of(written.instance) for written in trail)
    found = []
    for entry in entries:
        own = [
            place
            for place, written in enumerate(trail)
            if written.request_id and (written.request_id, written.action) == (entry.after.request_id, entry.action)
        ]
        if not own:
            found.append(entry)
            continue
        lines = [change for change in entry.changes if not change.label.startswith(removals)]
        for counted, label in _LABELS.items():
            before = _words([written.instance for written in trail[: own[0]]], counted)
            after = _words([written.instance for written in trail[: own[-1] + 1]], counted)
            if before != after:
                lines.append(changes.Change(label, before, after))
        found.append(replace(entry, changes=lines))
    return found


def _words(versions: list[Quantity], counted: Counted) -> str:
    latest = {row.pk: row for row in versions}
    return "、".join(count_words(row for row in latest.values() if row.counted == counted and not row.is_removed))
