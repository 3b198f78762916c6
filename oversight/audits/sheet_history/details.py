"""Lists what a step changed besides the traced fields, such as effective dates, the route, a publication or a scan."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from nerima_core.files.models import Scan
from nerima_core.history.changes import UNLISTED_FIELDS, Change, ValueFormatter
from oversight.audits.sheet_history.writes import Write
from registry.activities.models import CollectingForm
from registry.file_register.models import FileActivity
from registry.records.models.about import COLUMNS

# These columns only link the entry's rows to each other.
LINKING_COLUMNS = {
    "replaces", "supersedes", "filed_with", "proposal", "version", "file", "linkage", "use", "outsourcing", "provision",
    *COLUMNS,
}  # fmt: skip
# These columns repeat what the step's name, its reason or a traced field already shows.
_REPEATED = {
    "id", "status", "position", "return_reason", "answers", "custom_values", "persons_lowest", "persons_highest",
    "lowest", "highest", "number", "printed_answers",
}  # fmt: skip


def details_of(
    writes: Sequence[Write], names: ValueFormatter, traced: Collection[str], version_names: dict[int, str]
) -> list[Change]:
    """Return the first and last value of each secondary column, such as an effective date, that the writes changed.

    `traced` names the columns of the register entry's version to skip, because the change history shows them
    separately.
    """
    net: dict[tuple[object, str], Change] = {}
    for write in writes:
        if write.is_of_version:
            subject = version_names[write.row.pk]
            changes = _changes(write, names, traced)
        elif isinstance(write.row, CollectingForm | FileActivity):
            continue
        else:
            subject = write.row.trail_subject if isinstance(write.row, Scan) else str(write.row._meta.verbose_name)
            changes = _changes(write, names, ["activity"])
        for change in changes:
            first = net.get((write.row, change.label), change)
            net[write.row, change.label] = replace(first, label=f"{subject}の{change.label}", after=change.after)
    return [change for change in net.values() if change.before != change.after]


def _changes(write: Write, names: ValueFormatter, without: Collection[str]) -> Iterator[Change]:
    skipped = {*UNLISTED_FIELDS, *LINKING_COLUMNS, *_REPEATED, *without}
    for field in write.row._meta.concrete_fields:
        if field.name in skipped:
            continue
        old = field.value_from_object(write.before) if write.before else None
        new = field.value_from_object(write.row)
        if write.before is None and (not new or (write.is_of_version and field.name not in ("valid_from", "valid_to"))):
            continue
        proposed_in = getattr(write.row, "PROPOSED_IN", {}).get(field.name, ())
        if write.former_status in proposed_in:
            old = None
        if old != new and write.status not in proposed_in:
            yield Change(str(field.verbose_name), names.shown(field, old), names.shown(field, new))
