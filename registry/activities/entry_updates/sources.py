"""The declaration of the fields that copy a fact, and the comparison that all of them share."""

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
from registry.filing.states import ActivityStatus
from registry.filing.timeline import Timeline

SOURCES: list[type[CopiedFactSource]] = []


@dataclass(frozen=True)
class Cause:
    """One change of a source. `since` is the first day of the new value, where that has one."""

    code: str
    since: date | None
    title: str = field(compare=False)
    subject: int | None = None  # the source's row, where each is a cause of its own
    reason: str = field(default="", compare=False)  # offered as that of the update

    @property
    def key(self) -> str:
        """What a URL and an `EntryUpdate` call it."""
        return "-".join(str(part) for part in (self.code, self.subject, self.since) if part)

    @property
    def url(self) -> str:
        """Of its step."""
        return reverse("update_entries", query={"cause": self.key})


class ValueChange(NamedTuple):
    """Old and new, for people."""

    label: str
    old: str
    new: str


class Outdated(NamedTuple):
    """What one cause changes in a version: `values` by column."""

    cause: Cause
    values: Mapping[str, object]
    line: ValueChange


@dataclass
class OutdatedEntry:
    """A 業務, a file or a record that one cause has outdated, with the new values of each of its versions."""

    source: type[CopiedFactSource]
    identity: int
    name: str
    department: int
    versions: dict[int, dict[str, object]] = field(default_factory=dict)
    lines: list[ValueChange] = field(default_factory=list)
    has_draft: bool = False

    @property
    def key(self) -> str:
        """It names the new values too, so that a choice does not hold for others."""
        new = "\n".join(sorted({line.new for line in self.lines}))
        return f"{self.source.register.identity}-{self.identity}-{sha256(new.encode()).hexdigest()[:8]}"

    @property
    def old(self) -> list[str]:
        """What it says now, each text once."""
        return list(dict.fromkeys(line.old for line in self.lines))

    @property
    def url(self) -> str:
        """Of its page."""
        return self.source.url(self.identity)


@dataclass
class UpdateLog(UndoLog):
    """The writes to one entry. The system may make them long after the office has ordered them."""

    _: KW_ONLY
    ordered_on: date
    ordered_by: str


class CopiedFactSource:
    """A fact, and the `fields` of one register that copy it. An instance has read all that the fact was and will be.

    A field is outdated when it holds an earlier value. Any other text is a person's, and `outdated` passes it over.
    """

    register: ClassVar[Timeline]
    fields: ClassVar[Sequence[str]]
    reads: ClassVar[Sequence[str]] = ()  # other columns that `outdated` needs
    # A page that writes one of these says how many entries differ.
    saved_in: ClassVar[Sequence[type[TrackedModel]]] = ()
    days: Iterable[date] = ()  # on which the fact changes
    has_changed = True  # False: it has had one value only, so no version is read
    owner_column = "department"  # an undo is refused once it has changed

    @classmethod
    def page(cls) -> str:
        """Return a route that is off together with the register."""
        return cast(Register, cls.register).page

    @classmethod
    def url(cls, identity: int) -> str:
        return reverse(cls.page(), args=[identity])

    def outdated(self, held: Row, day: date) -> Iterable[Outdated]:
        """Of a version that has the columns `held`, by what holds on `day`. No query."""
        raise NotImplementedError

    @staticmethod
    def update(pk: int, values: Mapping[str, object], log: UpdateLog) -> None:
        """Give the version `pk` these values from the log's day."""
        raise NotImplementedError

    @staticmethod
    def publishing(identity: int, write: WriteContext) -> AbstractContextManager[None]:
        """Around the writes to one entry: what is published of it follows."""
        return nullcontext()

    def rows(self, today: date) -> QuerySet:
        """The versions that are in force, still to come or under way. A request for 廃止 has no words of its own."""
        lasting = self.register.model.objects.filter(Q(valid_to=None) | Q(valid_to__gt=today), ends_on=None)
        rows: QuerySet = lasting.exclude(status=ActivityStatus.WITHDRAWN)
        return rows

    def text(self, cause: Cause, held: Row, name: str, new: str) -> Outdated:
        """The field `name` gets the text `new`."""
        label = str(self.register.model._meta.get_field(name).verbose_name)
        return Outdated(cause, {name: new}, ValueChange(label, getattr(held, name), new))

    def entries(self, today: date, identity: int | None = None) -> dict[Cause, list[OutdatedEntry]]:
        """Those that are outdated today or will be. Most versions say the same, so one narrow query finds none."""
        if not self.has_changed:
            return {}
        columns, days = [*self.fields, *self.reads], sorted({today, *(day for day in self.days if day > today)})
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

    def ended_versions(
        self, entry: OutdatedEntry, cause: str, since: date, today: date
    ) -> dict[int, dict[str, object]]:
        """Return the new values of the versions that a change has ended after `since`, which `entries` leaves out."""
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
        """Each cause as it is on the first of `days` on which it applies."""
        seen: set[Cause] = set()
        for day in days:
            found = [one for one in self.outdated(held, day) if one.cause not in seen]
            seen.update(one.cause for one in found)
            yield from found

    def _add(self, found: dict[Cause, dict[int, OutdatedEntry]], held: Row, days: Sequence[date]) -> None:
        first, identity = max(days[0], held.valid_from or date.min), getattr(held, self.register.identity)
        for one in self._found(held, [first, *(day for day in days if first < day < (held.valid_to or date.max))]):
            new = OutdatedEntry(type(self), identity, held.name, held.department_id)
            entry = found.setdefault(one.cause, {}).setdefault(identity, new)
            entry.versions.setdefault(held.pk, {}).update(one.values)
            entry.has_draft |= held.valid_from is None
            if one.line not in entry.lines:
                entry.lines.append(one.line)


def register[Declared: "type[CopiedFactSource]"](source: Declared) -> Declared:
    """A class decorator, for a module that its app imports in `ready`."""
    SOURCES.append(source)
    return source


def copied_fields(model: type[Model]) -> list[str]:
    """Those of all sources."""
    return sorted({name for source in SOURCES if source.register.model is model for name in source.fields})
