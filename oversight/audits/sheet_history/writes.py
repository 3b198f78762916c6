"""Reads an entry's history rows in order, and groups them by the operation that wrote them."""

import heapq
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from django.db.models import Model, QuerySet

from nerima_core.history import actions
from nerima_core.history.changes import ValueFormatter
from nerima_core.history.deputies import with_deputy_note
from nerima_core.history.record_history import VersionRow
from nerima_core.history.versions import VersionModel
from oversight.audits.sheet_history.action_kinds import KIND_BY_ACTION, ActionKind

# The request id cannot group writes alone: those outside a request have none, and a command's all share one.
_ONE_OPERATION = timedelta(minutes=1)
# One operation may write these columns twice. Writing any other column again starts a new operation.
_SET_IN_STAGES = {"status", "route", "valid_from", "valid_to", "replaces_id"}


@dataclass(frozen=True)
class Person:
    pk: int | None
    name: str  # with 「…の代理」 for a deputy
    department: str

    def __str__(self) -> str:
        section = self.department.rpartition(" ")[2]
        return self.name if section in self.name.partition("（")[0] else f"{section} {self.name}"


@dataclass(frozen=True, eq=False)
class Write:
    """One history row. `row` and `before` are unsaved model instances with the values after and before the write."""

    table: str
    number: int
    when: datetime
    person: Person
    action: str
    label: str
    reason: str  # empty unless somebody gave one
    request_id: str
    row: Model
    before: Model | None
    version_row: VersionRow | None  # the history row itself, if the written row is a version
    hides_filing: bool = False  # true for an acceptance shown in place of a filing that the reader may not open

    @property
    def key(self) -> str:
        return write_key(self.table, self.number)

    @property
    def kind(self) -> ActionKind:
        return KIND_BY_ACTION.get(self.action, ActionKind.OTHER)

    @property
    def is_of_version(self) -> bool:
        return self.version_row is not None

    @property
    def is_of_end(self) -> bool:
        """Whether the written row is a request to abolish an activity or a file, or to end a record."""
        return self.is_of_version and getattr(self.row, "ends_on", None) is not None

    @property
    def status(self) -> str:
        return getattr(self.row, "status", "")

    @property
    def former_status(self) -> str:
        return getattr(self.before, "status", "")

    @property
    def changed_columns(self) -> set[str]:
        if self.before is None:
            return set()
        columns = [field.attname for field in self.row._meta.concrete_fields]
        return {name for name in columns if getattr(self.before, name) != getattr(self.row, name)}

    def is_in_same_request(self, other: Write) -> bool:
        """Return whether the same user made both writes in the same request, less than a minute apart.

        Two writes that have no request id count as being in the same request.
        """
        is_same_request = self.person.pk == other.person.pk and self.request_id == other.request_id
        return is_same_request and abs(self.when - other.when) < _ONE_OPERATION


def write_key(table: str, number: int) -> str:
    """Return the key that identifies a history row in a URL."""
    return f"{table.partition('_historical')[2]}-{number}"


def read_writes(*histories: QuerySet) -> list[Write]:
    """Return the rows of the history querysets as one list, oldest first, using one query for each.

    Rows of one table keep their insertion order even if the clock was set back.
    """
    return list(heapq.merge(*map(_writes_in, histories), key=lambda write: write.when))


def _writes_in(history: QuerySet) -> Iterator[Write]:
    last: dict[int, Model] = {}
    for entry in history.order_by("history_id"):
        row = entry.instance
        yield Write(
            table=entry._meta.db_table,
            number=entry.history_id,
            when=entry.history_date,
            person=Person(
                entry.history_user_id, with_deputy_note(entry.actor_name, entry.actor_role), entry.actor_department
            ),
            action=entry.action,
            label=entry.action_label,
            reason=actions.entered_reason(entry.action, entry.action_label, entry.history_change_reason or ""),
            request_id=entry.request_id,
            row=row,
            before=last.get(row.pk),
            version_row=entry if isinstance(row, VersionModel) else None,
        )
        last[row.pk] = row


def read_names(writes: Sequence[Write], without: Iterable[str]) -> ValueFormatter:
    """Load the display names of the rows that the writes' foreign keys point to, with one query per related table.

    The fields named in `without` are skipped.
    """
    skipped = set(without)
    keys: dict[type[Model], set[int]] = {}
    for write in writes:
        for field in write.row._meta.concrete_fields:
            if field.remote_field and field.name not in skipped and (key := field.value_from_object(write.row)):
                keys.setdefault(field.remote_field.model, set()).add(key)
    names = ValueFormatter()
    for model, wanted in keys.items():
        names.learn(model, wanted)
    return names


def operations(writes: Iterable[Write]) -> list[list[Write]]:
    """Group consecutive writes by the service call that made them."""
    groups: list[list[Write]] = []
    for write in writes:
        if groups and _continues(groups[-1], write):
            groups[-1].append(write)
        else:
            groups.append([write])
    return groups


def _continues(operation: Sequence[Write], write: Write) -> bool:
    first = operation[0]
    if not write.is_in_same_request(operation[-1]):
        return False
    if write.action != first.action:
        # Any step that copies or rewrites a version saves its collecting forms (帳票) under this action.
        return write.action == "edit_collecting_forms" and _writes_forms(operation, write)
    if first.reason and write.reason and first.reason != write.reason:
        return False
    if write.request_id:
        return True
    columns = write.changed_columns - _SET_IN_STAGES
    return not any(earlier.row == write.row and earlier.changed_columns & columns for earlier in operation)


def _writes_forms(operation: Sequence[Write], form: Write) -> bool:
    makes_version = any(write.is_of_version and write.before is None for write in operation)
    return bool(form.request_id) or makes_version or form.reason == operation[0].reason
