"""An in-memory snapshot of departments and role assignments from a date on, loaded once per bulk staff move."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import date

from django.db.models import Q

from nerima_core.organization.models import Assignment, Department, Succession
from nerima_core.organization.models.walking import reached


class Staff:
    """A snapshot of the departments, their successions, and the role assignments that have not ended before `on`."""

    def __init__(self, on: date) -> None:
        self.on = on
        self.departments = {row.pk: row for row in Department.objects.select_related("parent")}
        self.ties = list(Succession.objects.values_list("before_id", "after_id", "on"))
        rows = Assignment.objects.filter(Q(valid_to=None) | Q(valid_to__gte=on))
        self.rows = list(rows.select_related("user", "department__parent", "stands_in_for").order_by("pk"))
        self._by_user: dict[int, list[Assignment]] = defaultdict(list)
        for row in self.rows:
            self._by_user[row.user_id].append(row)

    def of(self, user: int) -> list[Assignment]:
        """Return the user's role assignments that are in force on or after the snapshot date."""
        return [row for row in self._by_user[user] if row.valid_to != self.on]

    def has_begun(self, row: Assignment) -> bool:
        """Return whether the role assignment starts on or before the snapshot date."""
        return row.valid_from is None or row.valid_from <= self.on

    def continuation(self, row: Assignment) -> Assignment | None:
        """Return the assignment that continues `row` in a successor department from the day `row` ends, or None."""
        for later in self._by_user[row.user_id]:
            is_alike = (later.role, later.stands_in_for_id) == (row.role, row.stands_in_for_id)
            tie = (row.department_id, later.department_id, row.valid_to)
            if is_alike and later.valid_from == row.valid_to and tie in self.ties:
                return later
        return None

    def course(self, row: Assignment) -> list[Assignment]:
        """Return the role assignment followed by its continuations through later reorganisations."""
        later = self.continuation(row)
        return [row, *(self.course(later) if later else ())]

    def is_from_before(self, row: Assignment) -> bool:
        """Return whether the role assignment began before `self.on`, or only carries on an earlier one from that day.

        The latter means that the user's role moved from a predecessor department to its successor.
        """
        if row.valid_from is None or row.valid_from < self.on:
            return True
        return row.valid_from == self.on and any(self.continuation(one) == row for one in self._by_user[row.user_id])

    def successor(self, department: Department) -> Department | None:
        """Return the single department that takes over when `department` ends; None if there is none or it is split."""
        after = [pk for before, pk, on in self.ties if (before, on) == (department.pk, department.valid_to)]
        found = self.departments.get(after[0]) if len(after) == 1 else None
        return found if found and department.valid_to and found.exists_on(department.valid_to) else None

    def with_successors(self, departments: Iterable[int]) -> set[int]:
        """Return the given department ids plus those of all their direct and indirect successors, at any date."""
        return reached(departments, [(before, after) for before, after, _ in self.ties])

    def with_predecessors(self, departments: Iterable[int]) -> set[int]:
        """Return the given department ids plus those of all departments whose work they took over by the
        snapshot date.
        """
        return reached(departments, [(after, before) for before, after, on in self.ties if on <= self.on])
