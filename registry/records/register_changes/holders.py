"""Finds the department that holds a register entry on any day, without a query for each day."""

from collections import defaultdict
from datetime import date
from typing import NamedTuple

from django.db.models import Count

from nerima_core.organization.department_names import division_of, organ_of
from nerima_core.organization.models import Department, Succession
from nerima_core.organization.models.walking import reached
from registry.activities.models import ActivityVersion
from registry.records.register_changes.periods import Period
from registry.records.register_changes.registers import Version


class Holder(NamedTuple):
    """A department, with the names that a list shows or counts by."""

    pk: int
    name: str
    full_name: str
    division: str
    organ: str


class Holders:
    """The departments, their successions and the activities that have changed hands, loaded in three queries.

    It agrees with `register.responsible_departments.holder_on`, whose SQL holds for a single day.
    """

    def __init__(self) -> None:
        rows = Department.objects.select_related("parent").annotate(division=division_of("pk"), organ=organ_of("pk"))
        self._holders = {row.pk: Holder(row.pk, row.name, row.full_name, row.division, row.organ) for row in rows}
        self._closed_on = {row.pk: row.valid_to for row in rows if row.valid_to}
        self._ties = list(Succession.objects.values_list("before_id", "after_id", "on"))
        dated = ActivityVersion.objects.filter(valid_from__isnull=False).order_by()
        moved = dated.values("activity").annotate(holders=Count("department", distinct=True)).filter(holders__gt=1)
        versions = dated.filter(activity__in=moved.values("activity")).order_by("valid_from")
        self._courses: dict[int | None, list[tuple[date, int]]] = defaultdict(list)
        for activity, day, department in versions.values_list("activity", "valid_from", "department"):
            self._courses[activity].append((day or date.min, department))

    def holder_on(self, version: Version, day: date) -> Holder:
        """Return the department that is responsible for the version on `day`."""
        department = version.owner
        if course := self._courses.get(version.activity):
            department = version.filer
            if any(holder == version.owner for _, holder in course):
                begun = [holder for since, holder in course if since <= max(day, version.valid_from)]
                department = begun[-1] if begun else version.filer
        return self._holders[self._successor(department, day)]

    def reorganization_days(self, period: Period) -> set[date]:
        """Return the days of the period on which a department was closed or succeeded."""
        return set(filter(period.has, [*self._closed_on.values(), *(day for *_, day in self._ties)]))

    def succeeded_in(self, period: Period) -> list[int]:
        """Return the departments whose work goes to another during the period."""
        days = [period.eve, *self.reorganization_days(period)]
        return [pk for pk in self._closed_on if len({self._successor(pk, day) for day in days}) > 1]

    def transfer_days(self, period: Period) -> dict[int | None, set[date]]:
        """Return, by activity, the days of the period on which it may have gone to another department."""
        days = {pk: {day for day, _ in course if period.has(day)} for pk, course in self._courses.items()}
        return {pk: some for pk, some in days.items() if some}

    def _successor(self, department: int, day: date) -> int:
        """Return the one department that does this one's work on `day`, or itself after a split or without any."""
        if self._closed_on.get(department, date.max) > day:
            return department
        line = reached([department], [(before, after) for before, after, on in self._ties if on <= day])
        heirs = [pk for pk in line if self._closed_on.get(pk, date.max) > day]
        return heirs[0] if len(heirs) == 1 else department
