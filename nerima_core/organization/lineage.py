"""The departments of one day with their predecessors, for counting rows that keep the department of their time."""

from collections import defaultdict
from datetime import date

from nerima_core.organization.models import Department, Succession
from nerima_core.organization.models.walking import reached


class Lineage:
    """Two queries, however many departments there are."""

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
        """The department and all whose work it has taken over."""
        if department not in self._lines:
            self._lines[department] = reached([department], self._ties)
        return self._lines[department]

    def heirs(self, department: int) -> list[int]:
        """Who does its work on the day: itself, its successor, several after a split, or nobody."""
        return self._heirs.get(department, [])
