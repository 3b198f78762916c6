"""Finds who scheduled an entry update (一括反映) or a transfer (移管) that the system carried out on a later day."""

from collections.abc import Sequence

from nerima_core.history.versions import VersionModel
from oversight.audits.sheet_history.writes import Write, read_writes
from registry.activities.models import ActivityTransfer, EntryUpdate
from registry.filing.timeline import timeline_of

_UPDATE = "update_entries"
_TRANSFER = "complete_activity_transfer"


def read_scheduling_writes(writes: Sequence[Write], version: VersionModel) -> dict[Write, Write]:
    """Return a dict from the changes in `writes` that the system made on schedule to the scheduling writes.

    These are bulk updates of register entries (一括反映) and transfers to another department (移管). Runs no query if
    there is none. A change that cannot be traced to exactly one person is omitted.
    """
    automatic = [write for write in writes if write.person.pk is None and write.action in (_UPDATE, _TRANSFER)]
    if not automatic:
        return {}
    key = timeline_of(version).key(version)
    activities = {getattr(write.row, "activity_id", None) for write in writes}
    orders = {
        _UPDATE: read_writes(EntryUpdate.history.filter(history_type="+", chosen__icontains=f'"{key}')),
        _TRANSFER: read_writes(ActivityTransfer.history.filter(history_type="+", activity__in=activities)),
    }
    found = {}
    for write in automatic:
        # The system copies the reason of the scheduling write. If several people gave that reason, credit nobody.
        fitting = [order for order in orders[write.action] if order.reason == write.reason and order.when <= write.when]
        if len({order.person.pk for order in fitting}) == 1:
            found[write] = fitting[-1]
    return found
