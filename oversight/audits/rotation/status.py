"""Counts a fiscal year's audits and open findings by department, matching the rotation list and the findings list."""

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
    """The audit counts for one department, or for the whole municipality (`WARD`).

    The first four count sections, so they are 0 or 1 except for `WARD`.

    due       the multi-year audit plan makes it due, or it has an audit in the year
    audited   no audit is outstanding, and an audit of the year is finalized
    waiting   an audit is outstanding, and the year is not over
    missed    the year planned for it ended without an audit
    findings  findings of finalized audits held by the day, not confirmed as corrected; includes `overdue_findings`
    """

    due: Figure
    audited: Figure
    waiting: Figure
    missed: Figure
    findings: Figure
    overdue_findings: Figure

    @property
    def state(self) -> str:
        """The overall audit status: overdue, open, done or not applicable.

        It is done once the audit is finalized and its findings are corrected.
        """
        if self.missed.count or self.overdue_findings.count:
            return OVERDUE
        if self.findings.count or self.audited.count < self.due.count:
            return OPEN
        return DONE if self.due.count else NOT_APPLICABLE


def audit_status(year: int, day: date) -> dict[int | None, AuditFigures]:
    """Return the fiscal year's audit counts by department id, with the totals under the key `WARD`.

    Covers the departments that exist on the day of that year nearest to `day`. Runs six queries.
    """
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
