"""The departments of one day with their predecessors, for counting rows that still name a former department."""

from collections import defaultdict
from datetime import date

from nerima_core.organization.models import Department, Succession
from nerima_core.organization.models.walking import reached


class Lineage:
    """The departments that exist on a day, with their predecessors and successors, loaded in two queries."""

    def __init__(self, day: date) -> None:
        rows = Department.objects.as_of(day).select_related("parent").order_by("parent__name", "name", "pk")
        self.departments: dict[int, Department] = {one.pk: one for one in rows}
        self._ties = list(Succession.objects.filter(on__lte=day).values_list("after_id", "before_id"))
        self._heirs: dict[int, list[int]] = defaultdict(list)
        self._lines: dict[int, set[int]] = {}
        for pk in self.departments:
            for earlier in self.with_predecessors(pk):
                self._heirs[earlier].append(pk)

    def with_predecessors(self, department: int) -> set[int]:
        """Return the ids of the department and of all those whose work it has taken over."""
        if department not in self._lines:
            self._lines[department] = reached([department], self._ties)
        return self._lines[department]

    def heirs(self, department: int) -> list[int]:
        """Return the ids of the departments that do this department's work on the lineage's day.

        That is itself, its successor, several after a split, or none.
        """
        return self._heirs.get(department, [])
