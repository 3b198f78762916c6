"""Finds text that a reorganization has outdated: former names of units, and an activity's responsible (責任者)."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import date, timedelta
from types import SimpleNamespace as Row

from nerima_core.common.text import name_key
from nerima_core.common.wareki import format_date
from nerima_core.organization.models import Department, DepartmentKind, Succession
from nerima_core.organization.models.walking import reached
from nerima_core.organization.municipality_changes import with_name
from registry.activities.corrections import ACTIVITIES
from registry.activities.entry_updates.sources import Cause, CopiedFactSource, Outdated, register
from registry.activities.models import ActivityVersion
from registry.activities.moving import move_activity, with_division
from registry.activities.transfers.undo_log import UndoLog
from registry.filing.states import FilingStatus


def cause_of(since: date | None) -> Cause:
    """Return the cause for a reorganization on `since`. All successions of one day are one reorganization.

    `since` is None for a name or title that was edited in place, which has no date.
    """
    return Cause("organization", since, f"{format_date(since)}の組織改正" if since else "組織の名称・職名の変更")


class Units:
    """The organization's units, with their current values, their history rows and their successions; two queries."""

    def __init__(self) -> None:
        self.present: dict[int, Department] = {}
        self.trail: dict[int, list[Row]] = defaultdict(list)
        for values in Department.history.order_by("history_id").values(
            "id", "kind", "name", "head_title", "parent_id", "valid_to"
        ):
            self.present[values["id"]] = Department(**values)
            self.trail[values["id"]].append(Row(**values))
        for unit in self.present.values():
            unit.parent = self.present.get(unit.parent_id or 0)
        self.ties = list(Succession.objects.order_by("on").values_list("before_id", "after_id", "on"))
        self.days = [day for _, _, day in self.ties]
        self.has_changed = bool(self.ties) or any(row != rows[0] for rows in self.trail.values() for row in rows)

    def heir(self, pk: int, day: date) -> tuple[Department | None, date | None]:
        """Return the unit that does the work of unit `pk` on `day`, and the date on which it took over.

        The date is None if that is still unit `pk`. Both are None after a split, or an abolition without a successor.
        """
        unit, since = self.present[pk], None
        while unit.valid_to is not None and unit.valid_to <= day:
            after = [self.present[after] for before, after, _ in self.ties if before == unit.pk]
            if len(after) != 1 or unit.valid_to <= (since or date.min):
                return None, None
            unit, since = after[0], unit.valid_to
        return unit, since

    def line(self, pk: int, day: date) -> Iterator[tuple[int, date | None]]:
        """Yield `(pk, None)`, then each predecessor as of `day`, with the date on which its work passed
        to unit `pk`.
        """
        yield pk, None
        for before, after, since in self.ties:
            if after == pk and since <= day:
                yield from ((one, since) for one, _ in self.line(before, since - timedelta(days=1)))

    def cause(self, text: str, pk: int, day: date, spellings: Callable[[int], Iterable[str]]) -> Cause | None:
        """Return the reorganization or renaming that outdated `text`, a department's name or its head's title.

        `spellings` returns the names or titles that a department has had. They are tried for department `pk`, then for
        each of its predecessors. Return None if none matches.
        """
        key = name_key(text)
        found = (since for one, since in self.line(pk, day) if key and key in map(name_key, spellings(one)))
        return next(map(cause_of, found), None)

    def names(self, pk: int | None, levels: int = len(DepartmentKind)) -> set[str]:
        """Return every name that the unit has had, both alone and prefixed with the names of its parent units.

        `levels` limits the recursion, because two units may have swapped places.
        """
        places = {(row.name, row.parent_id) for row in self.trail.get(pk or 0, ()) if levels}
        return {above + name for name, parent in places for above in ("", *self.names(parent, levels - 1))}

    def titles(self, pk: int) -> set[str]:
        """Return every title that the unit's head has had, both alone and prefixed with the names of its
        parent units.
        """
        titled = [row for row in self.trail[pk] if row.head_title]
        return {above + row.head_title for row in titled for above in ("", *self.names(row.parent_id))}

    def organs(self, pk: int) -> set[str]:
        """Return every name that the organ (実施機関) above the unit has had."""
        above = reached([pk], [(one, row.parent_id or one) for one, rows in self.trail.items() for row in rows])
        return {row.name for one in above for row in self.trail[one] if row.parent_id is None}

    def title(self, unit: Department) -> str:
        """Return the title of the unit's head, with a former name of the parent unit at its start replaced by the
        current one.

        This covers a division (部) that was renamed without editing the titles below it.
        """
        if unit.parent is None:
            return unit.head_title
        former = {row.name for own in self.trail[unit.pk] for row in self.trail.get(own.parent_id, ())}
        return with_name(unit.head_title, former, unit.parent.name)


def matches_current_name(text: str, unit: Department, name: str, ward: str = "") -> bool:
    """Return whether `text` is `name`, alone or prefixed with the current names of the units above `unit`.

    `text` may also begin with `ward`, the municipality's name.
    """
    spellings = [name]
    for above in unit.lineage[1:]:
        spellings.append(above.name + spellings[-1])
    return name_key(text) in {name_key(first + one) for one in spellings for first in ("", ward)}


@register
class HeadTitles(CopiedFactSource):
    """Finds activities that still give a former title of the department's head as the person responsible (責任者).

    Moving an activity (`registry.activities.moving`) updates the title already; this class finds the other cases.
    """

    register, fields, reads, saved_in = ACTIVITIES, ["responsible"], ["department_id"], [Department]

    def __init__(self) -> None:
        self.units = Units()
        self.days, self.has_changed = self.units.days, self.units.has_changed

    def outdated(self, held: Row, day: date) -> Iterator[Outdated]:
        unit = self.units.present[held.department_id]
        title = self.units.title(unit)
        if not title or matches_current_name(held.responsible, unit, title):
            return
        if cause := self.units.cause(held.responsible, unit.pk, day, self.units.titles):
            bare = {name_key(row.head_title) for pk, _ in self.units.line(unit.pk, day) for row in self.units.trail[pk]}
            new = title if name_key(held.responsible) in bare else with_division(title, unit)
            yield self.text(cause, held, "responsible", new)

    @staticmethod
    def update(pk: int, values: Mapping[str, object], log: UndoLog) -> None:
        version = ActivityVersion.objects.get(pk=pk)
        if version.valid_from is None or version.valid_from >= log.on:
            log.change(version, **values)
            return
        ending = {"valid_to": None, "abolished_on": None, "abolition_reason": ""}
        followers = list(version.replaced_by.exclude(status=FilingStatus.WITHDRAWN).values_list("pk", flat=True))
        moved = move_activity(
            version, version.department, on=log.on, actor=log.write.actor, reason=log.write.reason,
            action=log.write.action, responsible=str(values["responsible"]),
        )  # fmt: skip
        log.created(ActivityVersion.objects.get(pk=version.pk), **{name: getattr(version, name) for name in ending})
        log.created(moved, status=FilingStatus.WITHDRAWN, valid_from=None, **ending)
        for follower in ActivityVersion.objects.filter(pk__in=followers):
            log.created(follower, replaces_id=version.pk)
