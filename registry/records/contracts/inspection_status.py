"""The 実地検査 of a fiscal year by department, as the list of inspections shows it."""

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
    """It counts the contracts in force in the year up to the day; `due` is the sum of the other three.

    done  inspected in the year, or confirmed by a written report that replaces the visit
    """

    due: Figure
    done: Figure
    open: Figure
    overdue: Figure

    @property
    def state(self) -> str:
        """The worst state among the contracts."""
        return next((one for one in (OVERDUE, OPEN, DONE) if getattr(self, one).count), NOT_APPLICABLE)


def inspection_status(year: int, day: date) -> dict[int | None, InspectionStatus]:
    """For each department that exists on `day_within(year, day)`, and for `WARD`."""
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
    """In the fiscal year of `day`, as of that day."""
    year = fiscal_year.of(day)
    if one.last_on and fiscal_year.of(one.last_on) == year:
        return DONE
    if one.deadline is None:
        return NOT_APPLICABLE
    if one.due_on < overdue_before(day):
        return OVERDUE
    return OPEN if one.due_on <= fiscal_year.last_day(year) else NOT_APPLICABLE


def departments_of(one: Inspection, lineage: Lineage) -> list[int]:
    """Who answers for the contract. After a split it is the part that got its activity, else every part."""
    heirs = lineage.heirs(one.owner)
    return [one.activity_owner] if one.activity_owner in heirs and one.activity_owner else heirs
