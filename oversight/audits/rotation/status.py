"""The audits of a fiscal year by department, as the lists of the rotation and of the findings show them."""

from collections import Counter, defaultdict
from dataclasses import dataclass
from datetime import date

from django.urls import reverse

from nerima_core.web.linked_counts import (
    DONE,
    NOT_APPLICABLE,
    OPEN,
    OVERDUE,
    SHOWN,
    WARD,
    Figure,
    day_within,
    figure,
    overdue_before,
)
from oversight.audits.models import AuditFinding
from oversight.audits.rotation.schedule import Schedule


@dataclass(frozen=True)
class AuditFigures:
    """The first four count 課, so they are 0 or 1 but for `WARD`.

    due       its turn has come, or it has an audit in the year
    audited   nothing more is owed, and an audit of the year is settled
    waiting   an audit is owed, and the year is not over
    missed    the year of its turn is over without an audit
    findings  of audits held by the day, and still not confirmed as corrected; `overdue_findings` are among them
    """

    due: Figure
    audited: Figure
    waiting: Figure
    missed: Figure
    findings: Figure
    overdue_findings: Figure

    @property
    def state(self) -> str:
        """Done once the audit is settled and its findings are corrected."""
        if self.missed.count or self.overdue_findings.count:
            return OVERDUE
        if self.findings.count or self.audited.count < self.due.count:
            return OPEN
        return DONE if self.due.count else NOT_APPLICABLE


def audit_status(year: int, day: date) -> dict[int | None, AuditFigures]:
    """For each department that exists on `day_within(year, day)`, and for `WARD`; six queries."""
    day = day_within(year, day)
    schedule, limit = Schedule(day), overdue_before(day)
    counts: dict[int | None, Counter[str]] = defaultdict(Counter)
    for line in schedule.lines():
        for key in (WARD, line.department.pk):
            counts[key].update(show for show, states in SHOWN.items() if line.state in states)
    findings = AuditFinding.objects.followed_up().filter(audit__held_on__lte=day)
    for department, due_on in findings.values_list("audit__department", "due_on"):
        for key in (WARD, *schedule.lineage.heirs(department)):
            counts[key].update(["findings", "late"] if due_on and due_on < limit else ["findings"])
    rotation_list, finding_list = reverse("rotation_list"), reverse("finding_list")

    def figures(key: int | None) -> AuditFigures:
        own, query = counts[key], {"until": day, "section": key}
        due, audited, waiting, missed = (
            figure(own[show], rotation_list, {"as_of": day, "section": key, "show": show})
            for show in ("due", DONE, OPEN, OVERDUE)
        )
        return AuditFigures(
            due,
            audited,
            waiting,
            missed,
            findings=figure(own["findings"], finding_list, {**query}),
            overdue_findings=figure(own["late"], finding_list, {**query, "show": "late"}),
        )

    return {key: figures(key) for key in (WARD, *schedule.lineage.departments)}
