"""One row's history in the admin, where an administrator reads entries whose filings they may not open."""

from django.db.models import Max, Model

from nerima_core.history import changes
from nerima_core.history.versions import VersionModel
from nerima_core.organization import rules
from nerima_core.organization.models import User


def readable_entries(user: User, row: Model) -> list[changes.Entry]:
    """Return the row's history. For those who do not read all filings, that of an entry begins at its acceptance."""
    entries = changes.entries([row])
    version = row if isinstance(row, VersionModel) else getattr(row, "version", None)
    if not isinstance(version, VersionModel) or rules.may_on_all(user, "read_cell_comments"):
        return entries
    unaccepted = type(version).history.filter(id=version.pk, valid_from=None)
    filed_until = unaccepted.aggregate(last=Max("history_date"))["last"]
    return [entry for entry in entries if filed_until is None or entry.when > filed_until]
