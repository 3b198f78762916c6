"""Filters a row's history for the admin, where an administrator can read entries but not necessarily their filings."""

from dataclasses import replace

from django.db.models import Max, Model

from nerima_core.history import changes
from nerima_core.history.versions import VersionModel
from nerima_core.organization import rules
from nerima_core.organization.models import User

# These actions' reasons quote or mention a council result. Undoing a deferral (継続審議) also unschedules, with the
# same reason.
COUNCIL_STEPS = [
    "record_outcome",
    "reject_proposal",
    "undo_outcome",
    "undo_decision",
    "undo_fulfilment",
    "unschedule_proposal",
]


def readable_entries(user: User, row: Model) -> list[changes.HistoryEntry]:
    """Return the row's history entries that `user` may read.

    For a user who may not read every department's submissions, the history of a version in a register begins at its
    acceptance, and omits the reasons given for the council's steps.
    """
    entries = changes.entries([row])
    version = row if isinstance(row, VersionModel) else getattr(row, "version", None)
    if not isinstance(version, VersionModel) or rules.may_on_all(user, "read_cell_comments"):
        return entries
    unaccepted = type(version).history.filter(id=version.pk, valid_from=None)
    filed_until = unaccepted.aggregate(last=Max("history_date"))["last"]
    accepted = [entry for entry in entries if filed_until is None or entry.when > filed_until]
    return [replace(entry, reason="") if entry.action in COUNCIL_STEPS else entry for entry in accepted]
