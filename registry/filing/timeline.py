"""What is accepted for a day to come, in all three registers, and how an earlier change is merged into it.

A change takes its place in the line of versions by its day. Each later version takes the new value of every field that
it had not changed itself; it is not rewritten, but superseded by a merged copy. See docs/decisions/0001.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from typing import Any, NamedTuple

from django.db.models import QuerySet
from django.utils import timezone

from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history import cancellations, side_effects
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization.locks import lock_rows
from nerima_core.organization.models import Department

CARRY = "carry_change"
LATE_MOVE = "move_day_late"
LATE_CALL_OFF = cancellations.LATE_CALL_OFF
STRIKE_DUPLICATE = cancellations.STRIKE_DUPLICATE
# The actions by which a plan corrects the past, with their names in the trail.
LATE_ACTIONS = {
    LATE_MOVE: "遡っての日付の変更",
    LATE_CALL_OFF: "遡っての取りやめ",
    STRIKE_DUPLICATE: "重複した登録の取消し",
}
type Version = Any  # of an activity, a file or a record
Content = Mapping[str, Any]
TIMELINES: dict[str, Timeline] = {}  # by identity; each app enters its own while it starts


def timeline_of(version: Version) -> Timeline:
    """Of the register that holds it."""
    return next(one for one in TIMELINES.values() if isinstance(version, one.model))


def is_same(one: object, other: object) -> bool:
    """But for what a browser changes: line ends, blanks around a text, and the order of ticks."""
    if isinstance(one, str) and isinstance(other, str):
        return one.strip().splitlines() == other.strip().splitlines()
    if isinstance(one, list) and isinstance(other, list) and all(isinstance(each, str) for each in one + other):
        return {*one} == {*other}
    return one == other


def lasting(line: Sequence[Version], today: date | None = None) -> list[Version]:
    """Of versions in the order of their days, the last that has begun and all that are to come."""
    begun = sum(version.valid_from <= (today or timezone.localdate()) for version in line)
    return list(line[max(begun - 1, 0) :])


def version_on(line: Sequence[Version], day: date) -> Version:
    """The last of `line` that has begun by `day`, else its first."""
    return next((one for one in reversed(line) if one.valid_from <= day), line[0])


class Merge(NamedTuple):
    """A later version, the values that it takes from a change, and the changed fields in which it keeps its own."""

    version: Version
    taken: Content
    kept: Sequence[str]


@dataclass(frozen=True)
class Plan:
    """予定: a start or an end that is accepted. An end's `day` is the first without force."""

    version: Version
    day: date
    is_end: bool = False
    follows_end: bool = False  # a start that only takes an ending activity off a file
    last_days: Mapping[str, date] = field(default_factory=dict, compare=False)  # by field: new ends for a moved start
    written: PartialDate | None = field(default=None, compare=False)  # its new day, where only a month is named

    @property
    def timeline(self) -> Timeline:
        return timeline_of(self.version)

    @property
    def key(self) -> str:
        """It names the entry, so it outlasts a merge."""
        return f"{self.timeline.key(self.version)}{'end' if self.is_end else 'start'}"

    @property
    def event(self) -> str:
        return self.timeline.end if self.is_end else "変更" if self.version.replaces_id else "開始"

    @property
    def is_start(self) -> bool:
        """Of an entry or a change that was filed for its own sake."""
        return not (self.is_end or self.follows_end)

    @property
    def title(self) -> str:
        return f"{self.timeline.title(self.version)}の{self.event}"

    def as_written(self, on: date) -> PartialDate:
        """Return what its sheet prints once it is moved to `on`."""
        return self.written or PartialDate.of(on)

    @property
    def offset(self) -> timedelta:
        """From the day that people name to `day`."""
        return timedelta(days=self.is_end and self.timeline.names_last_day)


class Timeline:
    """The versions of one register through time."""

    model: Any
    identity: str  # the version's foreign key to what it is a version of
    noun: str
    rank: int  # what others depend on has the lowest
    revise: str  # the action that drafts a change
    endings: Sequence[str]  # those that end an entry, the usual one first
    steps: Mapping[str, str]  # what people call these
    end, names_last_day = "廃止", False

    def versions(self, version: Version) -> QuerySet:
        """All of the same identity."""
        rows: QuerySet = self.model.objects.filter(**{self.identity: version.serializable_value(self.identity)})
        return rows

    def versions_at(self, version: Version, moment: datetime) -> list[Version]:
        """Return its entry's versions as they were stored at that moment."""
        writes = self._trail(version).filter(history_date__lte=moment).order_by("history_id")
        last_writes = {write.id: write for write in writes}
        return [write.instance for write in last_writes.values()]

    def key(self, version: Version) -> str:
        """How the keys of its entry's plans begin."""
        return f"{self.identity}-{version.serializable_value(self.identity)}-"

    def line(self, version: Version) -> list[Version]:
        """Its entry's versions that have a first day, in their order; of one day, the one that superseded the rest."""
        rows = self.versions(version).filter(valid_from__isnull=False).order_by("valid_from", "pk")
        return list({one.valid_from: one for one in rows}.values())

    def base(self, version: Version, day: date | None, today: date | None = None) -> Version:
        """What a change of its entry from `day` is drafted from; without a day, `version`."""
        if not (day and version.valid_from):
            return version
        return version_on(lasting(self.line(version) or [version], today), day)

    def followers(self, version: Version) -> Iterator[Version]:
        """Every later version that was not given up."""
        for follower in version.replaced_by.exclude(status__in=["withdrawn", "rejected"]):
            if not getattr(follower, "is_called_off", False):
                yield follower
            yield from self.followers(follower)

    def rebased(self, change: Version, base: Version) -> dict[str, Any]:
        """What an undecided change takes from `base`, if it was drafted from another version."""
        if base == change.replaces:
            return {}
        own, old, new = map(self.content, (change, change.replaces, base))
        return {name: new[name] for name in own if is_same(own[name], old[name]) and not is_same(own[name], new[name])}

    def voided_by(self, end: Version) -> list[Version]:
        """Return the accepted versions that will never be in force once this end is accepted."""
        return []

    def merges(self, change: Version, day: date) -> list[Merge]:
        """What accepting the undecided `change` from `day` does to each later version."""
        base = change.replaces
        if base is None or base.valid_from is None or (base.valid_to is None and base.valid_from <= day):
            return []
        line = lasting(self.line(change), self.filed_on(change))
        before, found = version_on(line, day), []
        old, new = self.content(before), {**self.content(change), **self.rebased(change, before)}
        for version in (one for one in line[1:] if one.valid_from > day):
            own = self.content(version)
            changed = [name for name in own if not is_same(old[name], new[name]) and not is_same(own[name], new[name])]
            taken = self.adapt(
                {name: new[name] for name in changed if is_same(own[name], old[name])}, before, version, new
            )
            found.append(Merge(version, taken, [name for name in changed if name not in taken]))
            before, old, new = version, own, {**own, **taken}
        return found

    def carry(self, change: Version, merges: Iterable[Merge], actor: Actor) -> None:
        """変更の引継ぎ, once `change` has its days."""
        for version, taken, _ in merges:
            if taken:
                version.refresh_from_db()
                side_effects.report(f"{self.title(version)}の{format_date(version.valid_from)}からの版")
                self.supersede(
                    version, taken, WriteContext(actor, CARRY, f"{format_date(change.valid_from)}の変更の引継ぎ")
                )

    def since_accepted(self, change: Version) -> tuple[list[Version], list[Version]]:
        """Among its followers, the copies that it was merged into, and whatever was filed after it."""
        if not (later := [one for one in self.followers(change) if not getattr(one, "moved", False)]):
            return [], []
        earlier = self.trail_before(change).exclude(id=change.pk)
        older, made = set(earlier.values_list("id", flat=True)), self.copies(change)
        newer = [one for one in later if one.pk not in older]
        copies = [one for one in newer if one.pk in made and getattr(one, "supersedes_id", one.replaces_id) in older]
        return copies, [one for one in newer if one not in copies]

    def copies(self, version: Version) -> set[int]:
        """The keys of its entry's merged copies."""
        return set(self._trail(version).filter(history_type="+", action=CARRY).values_list("id", flat=True))

    def trail_before(self, change: Version) -> QuerySet:
        """Its entry's history rows until it was last submitted; none for what never was, or is no change."""
        submitted = change.history.filter(status="submitted", replaces__isnull=False).order_by("-history_id")
        return self._trail(change).filter(history_id__lt=submitted.values("history_id")[:1])

    def _trail(self, version: Version) -> QuerySet:
        rows: QuerySet = self.model.history.filter(**{self.identity: version.serializable_value(self.identity)})
        return rows

    def adapt(self, taken: dict[str, Any], before: Version, version: Version, new: Content) -> dict[str, Any]:
        """What `version` really takes. `new` is what the version `before` it says after the merge."""
        return taken

    def label(self, name: str) -> str:
        """Of a key of `content`."""
        return str(self.model._meta.get_field(name).verbose_name)

    def remarks(self, plan: Plan, on: date | None) -> Iterator[str]:
        """What no longer fits once the plan is moved to `on`, or called off."""
        yield from ()

    def companions(self, plan: Plan) -> list[Plan]:
        """Return the plans of other entries that go with this one unless the clerk says otherwise."""
        return []

    def written_start(self, plan: Plan) -> PartialDate | None:
        """Return the plan's day as its sheet has it, or None where the sheet has no such field."""
        return None

    def last_days(self, plan: Plan) -> dict[str, date]:
        """Return, by field, the last days that the version itself names, and that its start cannot pass."""
        return {}

    def follow_correction(self, plan: Plan, write: WriteContext) -> None:
        """Bring up to date what has happened since the plan's day, after it was moved or called off late."""

    def merge_remark(self, change: Version, later: Version) -> str:
        """What else a reviewer of `change` must know of a later version."""
        return ""

    def ending_with(self, request: Version, on: date) -> list[Version]:
        """The rows that end, without a request of their own, with an activity whose 廃止 is asked for from `on`."""
        return []

    def routes_of_ends(self, rows: Sequence[Version]) -> dict[str, str]:
        """How the ends of those rows can be accepted: codes and words, the usual one first."""
        return {}

    def end_with(self, request: Version, rows: Sequence[Version], on: date, route: str, actor: Actor) -> None:
        """End the rows of `ending_with`, of all registers that have some, by one of those routes."""

    def title(self, version: Version) -> str:
        """Its kind and its name."""
        raise NotImplementedError

    def url(self, version: Version, action: str = "") -> str:
        """Of its page, or of an action on it."""
        raise NotImplementedError

    def department(self, version: Version) -> Department:
        """所管課."""
        raise NotImplementedError

    def content(self, version: Version) -> Content:
        """What a change can change, by field."""
        raise NotImplementedError

    def wanted_day(self, change: Version) -> date | None:
        """From when an undecided change is meant to hold."""
        raise NotImplementedError

    def filed_on(self, change: Version) -> date:
        """Return the day by which its dates are judged: that of its submission while it waits, else today.

        What was still to come on that day counts as a plan, so a late acceptance ends as a timely one would.
        """
        raise NotImplementedError

    def similar(self, new: Sequence[Version]) -> Iterator[Version]:
        """Yield the accepted versions that one of these new entries nearly equals."""
        raise NotImplementedError

    def activities_to_lock(self, version: Version) -> list[int]:
        """Return the keys of the activities that are locked before its entry."""
        return self.activities(version)

    def lock(self, version: Version) -> None:
        """Lock its entry with all versions."""
        raise NotImplementedError

    def lock_entries(self, keys: Sequence[int]) -> None:
        """Lock the entries with these keys, without their versions."""
        lock_rows(self.model._meta.get_field(self.identity).related_model.objects.filter(pk__in=keys))

    def supersede(self, version: Version, values: Content, write: WriteContext) -> None:
        """Put a copy with `values` in its place."""
        raise NotImplementedError

    def plans(self, versions: Iterable[Version], today: date) -> Iterator[Plan]:
        """Yield their plans after `today`, without a query. With `date.min`, those that have passed come too."""
        raise NotImplementedError

    def activities(self, version: Version) -> list[int]:
        """The keys of those that it belongs to."""
        raise NotImplementedError

    def of_activities(self, activities: Sequence[int]) -> QuerySet:
        """The versions that belong to them."""
        raise NotImplementedError

    def move(self, plan: Plan, on: date, write: WriteContext) -> None:
        """Give it the day `on`. Raises ValidationError, DomainError."""
        raise NotImplementedError

    def call_off(self, plan: Plan, write: WriteContext) -> None:
        """The entry goes on as if this plan had not been accepted. Raises DomainError."""
        raise NotImplementedError

    def strike_out(self, version: Version, write: WriteContext) -> None:
        """Call off all versions of a record. Activities and files use `registry.filing.procedure.corrections`."""
        raise NotImplementedError

    def end_again(self, version: Version, day: date, write: WriteContext) -> None:
        """Undo `call_off` of the plan of `version`. Raises DomainError where something has been built on it."""
        raise NotImplementedError


def merge_notes(pending: Iterable[Version]) -> Iterator[tuple[str, str]]:
    """For those who review these undecided versions: a title, and what becomes of a later version."""
    for change in (version for version in pending if version.replaces_id and not version.valid_from):
        its = timeline_of(change)
        if change.ends_on:
            for later in its.voided_by(change):
                title = f"{its.title(later)}には、{format_date(later.valid_from)}からの更新または変更があります。"
                yield title, "この終了により、その記録票は効力を生じないことになります。"
            continue
        for version, taken, kept in its.merges(change, its.wanted_day(change) or timezone.localdate()):
            if not getattr(version, "moved", False):
                words = [
                    f"「{'」「'.join(dict.fromkeys(map(its.label, names)))}」は、その日以後{then}。"
                    for names, then in ((taken, "も、今回の変更のとおりになります"), (kept, "は、予定の内容のままです"))
                    if names
                ]
                title = f"{its.title(version)}には、{format_date(version.valid_from)}からの変更の予定があります。"
                yield title, "".join(words) + its.merge_remark(change, version)
