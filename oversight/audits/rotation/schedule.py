"""Computes each section's status in the audit rotation on a given day, for both the list and the summary figures."""

from collections import defaultdict
from dataclasses import dataclass, field
from datetime import date

from nerima_core.common import fiscal_year
from nerima_core.organization.lineage import Lineage
from nerima_core.organization.models import Department, DepartmentKind
from nerima_core.web.linked_counts import DONE, NOT_APPLICABLE, OPEN, OVERDUE, overdue_before
from oversight.audits.models import Audit, AuditRotation, AuditStatus, AuditTurn
from oversight.audits.rotation.risk_factors import risk_factor_counts


@dataclass(frozen=True)
class RotationLine:
    """One section's status in the audit rotation.

    turn     the fiscal year that the plan assigns to the section; None if it has none
    last     its latest finalized audit
    planned  an audit of this fiscal year that is not finalized yet
    """

    department: Department
    turn: int | None
    state: str
    last: Audit | None
    planned: Audit | None
    concerns: dict[str, int] = field(default_factory=dict)

    @property
    def last_on(self) -> date | None:
        """The date of the section's last finalized audit, or None if it has had none."""
        return self.last.held_on if self.last else None

    @property
    def urgency(self) -> tuple[int, date]:
        """A sort key that puts the sections with the most risk factors first, then those longest without an audit."""
        return -sum(self.concerns.values()), self.last_on or date.min


class Schedule:
    """The progress of the multi-year plan for auditing each section (課) in turn, as of `day` in its fiscal year.

    Runs five queries, plus those for the risk factors if they are requested.
    """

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
        """Return a status line for every section (課), in organizational order."""
        found = risk_factor_counts(self.day, self.lineage) if with_concerns else {}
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
        waiting = min((year for pk, year in turns.items() if not self._was_audited(pk, settled)), default=None)
        # An audit that was planned outside the rotation is also due in its year.
        owed = min(filter(None, (waiting, self.year if planned else None)), default=None)
        if owed is not None and owed <= self.year:
            state = OVERDUE if owed <= self._closed_year else OPEN
        else:
            state = DONE if last and last.fiscal_year == self.year else NOT_APPLICABLE
        return RotationLine(department, waiting or min(turns.values(), default=None), state, last, planned, found)

    def _turns_of(self, line: set[int]) -> dict[int, int]:
        """Return a dict from department id to its planned audit year, for a section and its predecessors (`line`).

        A year assigned to a successor replaces those of its predecessors.
        """
        given = [pk for pk in line if pk in self._turns]
        replaced = {earlier for pk in given for earlier in self.lineage.with_predecessors(pk) - {pk}}
        return {pk: year for pk in given if pk not in replaced and (year := self._turns[pk])}

    def _was_audited(self, department: int, settled: list[Audit]) -> bool:
        """Return whether one of the `settled` audits covered the department or a successor during the current audit
        plan.

        Audits count from the plan's first fiscal year, or from this fiscal year if there is no plan.
        """
        first = self.rotation.first_year if self.rotation else self.year
        within = (one for one in settled if one.fiscal_year >= first)
        return any(department in self.lineage.with_predecessors(one.department_id) for one in within)
