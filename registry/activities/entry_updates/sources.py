"""The base class that declares which register fields copy a fact from elsewhere, and finds the outdated copies."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import KW_ONLY, dataclass, field
from datetime import date
from hashlib import sha256
from types import SimpleNamespace as Row
from typing import ClassVar, NamedTuple, cast

from django.db.models import Model, Q, QuerySet
from django.urls import reverse

from nerima_core.history.models import TrackedModel
from nerima_core.history.write_context import WriteContext
from registry.activities.transfers.undo_log import UndoLog
from registry.filing.procedure.register_interface import Register
from registry.filing.states import FilingStatus
from registry.filing.timeline import Timeline

SOURCES: list[type[CopiedFactSource]] = []


@dataclass(frozen=True)
class Cause:
    """A change, such as a reorganization, that outdates text copied into activities, files or records.

    `since` is the first day of the new value, or None if the change has no date.
    """

    code: str
    since: date | None
    title: str = field(compare=False)
    subject: int | None = None  # the source row's primary key, where each row is a cause of its own
    reason: str = field(default="", compare=False)  # suggested as the update's reason

    @property
    def key(self) -> str:
        """The string that identifies this change, such as a reorganization, in URLs and in `EntryUpdate.cause`."""
        return "-".join(str(part) for part in (self.code, self.subject, self.since) if part)

    @property
    def url(self) -> str:
        """The URL of the page that applies this change to the outdated entries."""
        return reverse("update_entries", query={"cause": self.key})


class ValueChange(NamedTuple):
    """A field's label with its old and new text, for display."""

    label: str
    old: str
    new: str


class Outdated(NamedTuple):
    """An update that one version of an activity, file or record needs after a change such as a reorganization.

    `values` maps column names to the new values.
    """

    cause: Cause
    values: Mapping[str, object]
    line: ValueChange


@dataclass
class OutdatedEntry:
    """An activity, file or record whose text is outdated by one change, such as a reorganization.

    `versions` has the new values for each of its outdated versions.
    """

    source: type[CopiedFactSource]
    identity: int
    name: str
    department: int
    versions: dict[int, dict[str, object]] = field(default_factory=dict)
    lines: list[ValueChange] = field(default_factory=list)
    has_draft: bool = False

    @property
    def key(self) -> str:
        """The string that identifies this outdated activity, file or record when the user selects it for updating.

        It includes a hash of the new values, so that a selection lapses when they change.
        """
        new = "\n".join(sorted({line.new for line in self.lines}))
        return f"{self.source.register.identity}-{self.identity}-{sha256(new.encode()).hexdigest()[:8]}"

    @property
    def old(self) -> list[str]:
        """The outdated texts of this activity, file or record, without duplicates."""
        return list(dict.fromkeys(line.old for line in self.lines))

    @property
    def url(self) -> str:
        """The URL of the entry's page."""
        return self.source.url(self.identity)


@dataclass
class UpdateLog(UndoLog):
    """The undo log for refreshing one activity's, file's or record's outdated text, with who ordered it and when.

    The system may make the writes long after the office has ordered them.
    """

    _: KW_ONLY
    ordered_on: date
    ordered_by: str


class CopiedFactSource:
    """Base class for a fact, such as a department's name, that the `fields` of one register copy as text.

    An instance loads all past and future values of the fact. A field is outdated when it contains an earlier value. Any
    other text was written by a person, and `outdated` ignores it.
    """

    register: ClassVar[Timeline]
    fields: ClassVar[Sequence[str]]
    reads: ClassVar[Sequence[str]] = ()  # other columns that `outdated` needs
    # A page that saves one of these models reports how many entries have become outdated.
    saved_in: ClassVar[Sequence[type[TrackedModel]]] = ()
    days: Iterable[date] = ()  # the dates on which the fact changes
    has_changed = True  # False if the fact has only ever had one value, so that no version is read
    owner_column = "department"  # an undo skips an entry in which this column has changed

    @classmethod
    def page(cls) -> str:
        """Return the URL name of a page of this source's register: by default, the page that shows one entry.

        The register is switched off whenever that route is.
        """
        return cast(Register, cls.register).page

    @classmethod
    def url(cls, identity: int) -> str:
        return reverse(cls.page(), args=[identity])

    def outdated(self, held: Row, day: date) -> Iterable[Outdated]:
        """Return the changes that a version with the column values `held` needs to match the fact on `day`.

        Must not query the database.
        """
        raise NotImplementedError

    @staticmethod
    def update(pk: int, values: Mapping[str, object], log: UpdateLog) -> None:
        """Write `values` to the version `pk`, effective from `log.on`, and record the writes in `log`."""
        raise NotImplementedError

    @staticmethod
    def publishing(identity: int, write: WriteContext) -> AbstractContextManager[None]:
        """Return a context manager to wrap the update of the activity, file or record with the id `identity`.

        It does nothing by default. Override it to update the published copy too.
        """
        return nullcontext()

    def rows(self, today: date) -> QuerySet:
        """Return the versions that are in force, start later or are still being filed.

        Requests for abolition (廃止) are left out, because they have no text of their own.
        """
        lasting = self.register.model.objects.filter(Q(valid_to=None) | Q(valid_to__gt=today), ends_on=None)
        rows: QuerySet = lasting.exclude(status=FilingStatus.WITHDRAWN)
        return rows

    def text(self, cause: Cause, held: Row, name: str, new: str) -> Outdated:
        """Return an `Outdated` that replaces the text of the field `name` with `new`."""
        label = str(self.register.model._meta.get_field(name).verbose_name)
        return Outdated(cause, {name: new}, ValueChange(label, getattr(held, name), new))

    def entries(self, today: date, identity: int | None = None) -> dict[Cause, list[OutdatedEntry]]:
        """Return the activities, files or records whose copy of the fact is or will be outdated, grouped by cause.

        `identity` limits the search to the one with that id. Most versions share the same values, so one narrow query
        is usually enough to find that none is outdated.
        """
        if not self.has_changed:
            return {}
        columns = [*self.fields, *self.reads]
        days = sorted({today, *(day for day in self.days if day > today)})
        rows = self.rows(today).order_by()
        if identity is not None:
            rows = rows.filter(**{self.register.identity: identity})
        said = rows.values(*columns).distinct()
        suspects = {tuple(values.values()) for values in said if any(self._found(Row(**values), days))}
        if not suspects:
            return {}
        own = ["pk", self.register.identity, "name", "department_id", "valid_from", "valid_to"]
        found: dict[Cause, dict[int, OutdatedEntry]] = {}
        for values in rows.order_by("pk").values(*{*own, *columns}):
            if tuple(values[name] for name in columns) in suspects:
                self._add(found, Row(**values), days)
        return {cause: list(entries.values()) for cause, entries in found.items()}

    def ended_version_values(
        self, entry: OutdatedEntry, cause: str, since: date, today: date
    ) -> dict[int, dict[str, object]]:
        """Return {version pk: new values} for the entry's past versions that were still in force on or after `since`.

        A backdated update needs them, because `entries` finds only current and future versions.
        """
        found: dict[int, dict[str, object]] = {}
        if since >= today:
            return found
        versions = self.register.model.objects.filter(**{self.register.identity: entry.identity})
        ended = versions.filter(valid_to__gt=since, valid_to__lte=today).order_by("valid_from")
        chosen = {line.new for line in entry.lines}
        for values in ended.values("pk", "valid_from", *self.fields, *self.reads):
            held = Row(**values)
            for outdated in self.outdated(held, max(since, held.valid_from)):
                if outdated.cause.key == cause and outdated.line.new in chosen:
                    found.setdefault(held.pk, {}).update(outdated.values)
        return found

    def _found(self, held: Row, days: Iterable[date]) -> Iterator[Outdated]:
        """Yield the updates needed by a version with the column values `held`, checked on each of `days`.

        Each cause, such as a reorganization, is reported only for the first of `days` on which it applies.
        """
        seen: set[Cause] = set()
        for day in days:
            found = [one for one in self.outdated(held, day) if one.cause not in seen]
            seen.update(one.cause for one in found)
            yield from found

    def _add(self, found: dict[Cause, dict[int, OutdatedEntry]], held: Row, days: Sequence[date]) -> None:
        first = max(days[0], held.valid_from or date.min)
        identity = getattr(held, self.register.identity)
        for one in self._found(held, [first, *(day for day in days if first < day < (held.valid_to or date.max))]):
            new = OutdatedEntry(type(self), identity, held.name, held.department_id)
            entry = found.setdefault(one.cause, {}).setdefault(identity, new)
            entry.versions.setdefault(held.pk, {}).update(one.values)
            entry.has_draft |= held.valid_from is None
            if one.line not in entry.lines:
                entry.lines.append(one.line)


def register[Declared: "type[CopiedFactSource]"](source: Declared) -> Declared:
    """Add the decorated class to `SOURCES`. Its app must import the class's module in `ready`."""
    SOURCES.append(source)
    return source


def copied_fields(model: type[Model]) -> list[str]:
    """Return the model's fields that hold a copy of a fact kept elsewhere, such as a department's name."""
    return sorted({name for source in SOURCES if source.register.model is model for name in source.fields})
