"""Works out what happened in the registers during a period, by comparing each entry with the day before.

The list and the annual report's graphs share this comparison, so a figure always equals its rows. It is done in Python
because a record changes hands without a version of its own, and its department is known to SQL for one day at a time.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from datetime import date, datetime, time, timedelta
from functools import partial
from operator import attrgetter
from typing import NamedTuple

from django.db.models import Q, TextChoices
from django.utils import timezone

from nerima_core.history.result_cache import ResultCache
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.records.register_changes.holders import Holder, Holders
from registry.records.register_changes.periods import Period
from registry.records.register_changes.registers import REGISTERS, Register, Version

_DAY = timedelta(days=1)
type Trail = dict[int, object]  # lets several lookups in a ResultCache share one query


class Event(TextChoices):
    """The kind of change to a register entry (区分)."""

    NEW = "new", "新規"
    CHANGED = "changed", "変更"
    MOVED = "moved", "移管"
    ENDED = "ended", "終了"
    RENEWED = "renewed", "更新"
    CORRECTED = "corrected", "正誤"


MAIN_EVENTS = (Event.NEW, Event.CHANGED, Event.MOVED, Event.ENDED)


class Change(NamedTuple):
    """One row of the list. An end is dated on the first day without the entry, and has its last version."""

    day: date
    event: Event
    register: Register
    version: Version
    holder: Holder
    is_late: bool = False
    former_version: int | None = None
    former_holder: Holder | None = None
    end_version: int | None = None  # the filed request that ended it
    writes: tuple[int, ...] = ()  # a correction's history rows


_HOLDERS = ResultCache[Holders](room=1)
_CHANGES = ResultCache[list[Change]](room=8 * len(REGISTERS))
_CLOSED = ResultCache[set[int]](room=100 * len(REGISTERS))


def count_changes(period: Period) -> Counter[tuple[str, Event]]:
    """Count the changes of the whole municipality by register code and kind, without corrections, in nine queries."""
    holders = Holders()
    changes = (change for register in REGISTERS for change in _timeline_changes(register, period, holders))
    return Counter((change.register.code, change.event) for change in changes)


def changes_for(user: User, period: Period, *, with_corrections: bool = False) -> list[Change]:
    """Return the changes of the entries that the user may open, the latest first.

    All users share one cached result for each register, so the permissions are applied afterwards.
    """
    trail: Trail = {}
    changes: list[Change] = []
    finders = [_filed_changes, _corrections] if with_corrections else [_filed_changes]
    for register in REGISTERS:
        if not rules.may(user, register.list_page):
            continue
        closed = _closed_versions(user, register, trail)
        for find in finders:
            found = _CHANGES.get((find, register, period), partial(find, register, period, trail), trail)
            changes += (row for row in found if row.version.pk not in closed and row.former_version not in closed)
    return sorted(changes, key=attrgetter("day"), reverse=True)


def _closed_versions(user: User, register: Register, trail: Trail) -> set[int]:
    """Return the keys of the accepted versions that the user may not open."""
    if rules.may_on_all(user, register.view_permission):
        return set()

    def read() -> set[int]:
        dated = register.rows.filter(valid_from__isnull=False).order_by()
        permitted = rules.permitted(dated, user, register.view_permission)
        return set(dated.exclude(pk__in=permitted.values("pk")).values_list("pk", flat=True))

    return _CLOSED.get((register, rules.reach(user)), read, trail)


def _filed_changes(register: Register, period: Period, trail: Trail) -> list[Change]:
    """Return the register's changes, with the request behind each end that was filed."""
    changes = list(_timeline_changes(register, period, _HOLDERS.get(None, Holders, trail)))
    ends = register.filed_ends(period) if any(change.event == Event.ENDED for change in changes) else {}

    def with_request(change: Change) -> Change:
        end = ends.get(change.version.entry)
        if end and change.event == Event.ENDED and end.day in (None, change.day):
            return change._replace(end_version=end.pk, is_late=change.day < (end.filed_on or change.day))
        return change

    return list(map(with_request, changes))


def _timeline_changes(register: Register, period: Period, holders: Holders) -> Iterator[Change]:
    transfer_days = holders.transfer_days(period)
    succeeded = holders.succeeded_in(period)
    may_move = Q(followed_activity__in=list(transfer_days)) | Q(filer__in=succeeded) | Q(owner__in=succeeded)
    overlaps = Q(valid_from__lte=period.last) & (Q(valid_to=None) | Q(valid_to__gte=period.first))
    versions = register.versions(Q(valid_from__range=period) | Q(valid_to__range=period) | (may_move & overlaps))
    lines = defaultdict(list)
    for version in sorted(versions):
        lines[version.entry].append(version)
    reorganization_days = holders.reorganization_days(period)
    for line in lines.values():
        days = set(reorganization_days)
        for version in line:
            days.update(day for day in (version.valid_from, version.valid_to) if day and period.has(day))
            days.update(transfer_days.get(version.activity, ()))
        for day in sorted(days):
            yield from _changes_on(day, line, register, holders)


def _changes_on(day: date, line: Sequence[Version], register: Register, holders: Holders) -> Iterator[Change]:
    """Yield what happened to one entry between the day before and `day`. `line` has its versions."""
    eve = day - _DAY
    before = next((version for version in line if version.in_force(eve)), None)
    after = next((version for version in line if version.in_force(day)), None)
    if before and after:
        holder = holders.holder_on(after, day)
        former_holder = holders.holder_on(before, eve)
        if before is not after and not after.is_move:
            event = Event.RENEWED if after.is_renewal else Event.CHANGED
            yield Change(day, event, register, after, holder, bool(after.is_late), former_version=before.pk)
        if former_holder != holder:
            yield Change(day, Event.MOVED, register, after, holder, former_holder=former_holder)
    elif after:
        yield Change(day, Event.NEW, register, after, holders.holder_on(after, day), bool(after.is_late))
    elif before:
        yield Change(day, Event.ENDED, register, before, holders.holder_on(before, eve))


def _corrections(register: Register, period: Period, trail: Trail) -> list[Change]:
    """Return one row for each correction that was entered during the period, however many versions it rewrote.

    It bears the entry's present name, because the wrong one may be what the correction removed.
    """
    rows = register.model.history.filter(
        action__in=register.corrections,
        history_date__gte=_midnight(period.first),
        history_date__lt=_midnight(period.last) + _DAY,
    )
    writes = list(rows.order_by("history_id").values_list("history_id", "id", "history_date", "request_id"))
    if not writes:
        return []
    versions = {version.pk: version for version in register.versions(Q(pk__in=rows.values("id")))}
    corrections = defaultdict(list)
    for write, pk, moment, request in writes:
        if version := versions.get(pk):
            corrections[timezone.localdate(moment), version.entry, request].append((write, version))
    holders = _HOLDERS.get(None, Holders, trail)
    changes = []
    for (day, *_), written in corrections.items():
        version = max((version for _, version in written), key=attrgetter("valid_from"))
        keys = tuple(write for write, _ in written)
        changes.append(Change(day, Event.CORRECTED, register, version, holders.holder_on(version, day), writes=keys))
    return changes


def _midnight(day: date) -> datetime:
    return timezone.make_aware(datetime.combine(day, time.min))
