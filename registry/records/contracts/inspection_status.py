"""Counts a fiscal year's on-site inspections (実地検査) by department, matching the inspection list."""

from collections import Counter, defaultdict
from dataclasses import dataclass
from datetime import date

from django.urls import reverse

from nerima_core.common import fiscal_year
from nerima_core.organization.lineage import Lineage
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
from registry.records.contracts.inspections import Inspection, inspections_of_year
from registry.records.models import OutsourcingVersion


@dataclass(frozen=True)
class InspectionStatus:
    """Inspection counts for the contracts that were in force in a fiscal year, up to a given day.

    due   the sum of `done`, `open` and `overdue`
    done  inspected in the year, or confirmed by a written report that replaces the visit
    """

    due: Figure
    done: Figure
    open: Figure
    overdue: Figure

    @property
    def state(self) -> str:
        """The worst inspection state among the counted contracts: overdue, open, done, or else not applicable."""
        return next((one for one in (OVERDUE, OPEN, DONE) if getattr(self, one).count), NOT_APPLICABLE)


def inspection_status(year: int, day: date) -> dict[int | None, InspectionStatus]:
    """Return a dict from department pk to its inspection counts for the fiscal year.

    It covers the departments that exist on `day_within(year, day)`. The key `WARD` has the total.
    """
    day = day_within(year, day)
    lineage, path = Lineage(day), reverse("inspection_list")
    counts: dict[int | None, Counter[str]] = defaultdict(Counter)
    for inspection in inspections_of_year(OutsourcingVersion.objects.all(), day):
        state = state_in_year(inspection, day)
        for key in (WARD, *departments_of(inspection, lineage)):
            counts[key][state] += 1

    def status(key: int | None) -> InspectionStatus:
        query = {"as_of": day, "section": key}
        totals = {show: sum(counts[key][state] for state in states) for show, states in SHOWN.items()}
        return InspectionStatus(
            **{show: figure(total, path, {**query, "show": show}) for show, total in totals.items()}
        )

    return {key: status(key) for key in (WARD, *lineage.departments)}


def state_in_year(one: Inspection, day: date) -> str:
    """Return whether the inspection is DONE, OPEN, OVERDUE or NOT_APPLICABLE in the fiscal year of
    `day`, as of `day`.
    """
    year = fiscal_year.of(day)
    if one.last_on and fiscal_year.of(one.last_on) == year:
        return DONE
    if one.deadline is None:
        return NOT_APPLICABLE
    if one.due_on < overdue_before(day):
        return OVERDUE
    return OPEN if one.due_on <= fiscal_year.last_day(year) else NOT_APPLICABLE


def departments_of(one: Inspection, lineage: Lineage) -> list[int]:
    """Return the pks of the departments responsible for the inspected contract.

    After a department splits, that is the part that got the contract's activity, or else every part.
    """
    heirs = lineage.heirs(one.owner)
    return [one.activity_owner] if one.activity_owner in heirs and one.activity_owner else heirs
