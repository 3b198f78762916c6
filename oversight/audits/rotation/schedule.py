"""Where each 課 stands in the rotation on a day. The list and the figures both read these lines."""

from collections import defaultdict
from dataclasses import dataclass, field
from datetime import date

from nerima_core.common import fiscal_year
from nerima_core.organization.lineage import Lineage
from nerima_core.organization.models import Department, DepartmentKind
from nerima_core.web.linked_counts import DONE, NOT_APPLICABLE, OPEN, OVERDUE, overdue_before
from oversight.audits.models import Audit, AuditRotation, AuditStatus, AuditTurn
from oversight.audits.rotation.risk_factors import concerns


@dataclass(frozen=True)
class RotationLine:
    """One 課.

    turn     the year that the plan gives it; None without one
    last     its latest settled audit
    planned  an audit of the year that is not settled
    """

    department: Department
    turn: int | None
    state: str
    last: Audit | None
    planned: Audit | None
    concerns: dict[str, int] = field(default_factory=dict)

    @property
    def last_on(self) -> date | None:
        """The day of the last audit."""
        return self.last.held_on if self.last else None

    @property
    def urgency(self) -> tuple[int, date]:
        """Sorts those with most concerns first, then those that have waited longest."""
        return -sum(self.concerns.values()), self.last_on or date.min


class Schedule:
    """The fiscal year of `day`, as of that day; five queries, and those of the concerns if they are asked for."""

    def __init__(self, day: date) -> None:
        self.day, self.year, self.lineage = day, fiscal_year.of(day), Lineage(day)
        self._closed_year = fiscal_year.of(overdue_before(day)) - 1
        self.rotation: AuditRotation | None = AuditRotation.objects.overlapping(self.year, self.year).first()
        turns = AuditTurn.objects.filter(rotation=self.rotation.pk if self.rotation else 0)
        self._turns: dict[int, int | None] = dict(turns.values_list("department", "fiscal_year"))
        self._audits: dict[int, list[Audit]] = defaultdict(list)
        for audit in Audit.objects.standing().filter(fiscal_year__lte=self.year).defer("remarks"):
            self._audits[audit.department_id].append(audit)

    def lines(self, *, with_concerns: bool = False) -> list[RotationLine]:
        """Of every 課, in the order of the organisation."""
        found = concerns(self.day, self.lineage) if with_concerns else {}
        sections = (one for one in self.lineage.departments.values() if one.kind == DepartmentKind.SECTION)
        return [self._line(one, found.get(one.pk, {})) for one in sections]

    def _line(self, department: Department, found: dict[str, int]) -> RotationLine:
        line = self.lineage.with_predecessors(department.pk)
        audits = [audit for pk in sorted(line) for audit in self._audits[pk]]
        settled = [
            one for one in audits if one.status == AuditStatus.SETTLED and one.held_on and one.held_on <= self.day
        ]
        last = max(settled, key=lambda one: (one.held_on, one.pk), default=None)
        planned = next((one for one in audits if one.fiscal_year == self.year and one not in settled), None)
        turns = self._turns_of(line)
        waiting = min((year for pk, year in turns.items() if not self._is_served(pk, settled)), default=None)
        # An audit that was planned outside the rotation is owed in its year too.
        owed = min(filter(None, (waiting, self.year if planned else None)), default=None)
        if owed is not None and owed <= self.year:
            state = OVERDUE if owed <= self._closed_year else OPEN
        else:
            state = DONE if last and last.fiscal_year == self.year else NOT_APPLICABLE
        return RotationLine(department, waiting or min(turns.values(), default=None), state, last, planned, found)

    def _turns_of(self, line: set[int]) -> dict[int, int]:
        """A turn that was given to a successor replaces those of the departments that ended in it."""
        given = [pk for pk in line if pk in self._turns]
        replaced = {earlier for pk in given for earlier in self.lineage.with_predecessors(pk) - {pk}}
        return {pk: year for pk in given if pk not in replaced and (year := self._turns[pk])}

    def _is_served(self, department: int, settled: list[Audit]) -> bool:
        """By an audit within the plan of that department, or of one that had taken its work over."""
        first = self.rotation.first_year if self.rotation else self.year
        within = (one for one in settled if one.fiscal_year >= first)
        return any(department in self.lineage.with_predecessors(one.department_id) for one in within)
