"""Turns the approvals and sendings of documents into entries for their case's history."""

from collections.abc import Mapping
from dataclasses import replace

from nerima_core.dispatches.models import Dispatch
from nerima_core.history import actions, changes
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.organization.permissions.dispatches import DISPATCHES

# The other fields duplicate the document, or are snapshots and digests.
_SHOWN_FIELDS = ("approval", "approved_on", "approved_by", "recorded_approver", "sent_on", "way")


def dispatch_entries(kind: str, names: Mapping[int, str], user: User) -> list[changes.HistoryEntry]:
    """Return the history entries of the documents' approvals and sendings that the user may read, newest first.

    `names` maps each document's key to its display name.
    """
    dispatches = rules.permitted(Dispatch.objects.filter(kind=kind, row__in=list(names)), user, "view_dispatch")
    labels = {str(field.verbose_name) for field in Dispatch._meta.fields if field.name in _SHOWN_FIELDS}
    entries = []
    for entry in changes.entries(dispatches):
        shown = [change for change in entry.changes if change.label in labels]
        if shown or (entry.action in DISPATCHES and not actions.is_incidental(entry.action)):
            entries.append(replace(entry, subject=f"{names[entry.row.row]}の決裁・送付", changes=shown))
    return entries
