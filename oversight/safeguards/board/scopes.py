"""Selects the sections of a fiscal year, each with its predecessors, whose rows count as its own."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import date
from functools import cached_property
from typing import Any

from django.urls import reverse

from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.lineage import Lineage
from nerima_core.organization.models import Department, DepartmentKind, User
from nerima_core.web.linked_counts import DONE, OPEN, OVERDUE, day_within
from oversight.safeguards.models import SafeguardPlan


class Scope:
    """The fiscal year, plan and sections (課) that a query on security safeguards covers. Runs up to three queries.

    People and things are counted as of `day`, the day of that year nearest to `today`. Lateness is judged as of
    `today`.

    only         the ids of the sections to include; None for all
    lines        a dict from each section to the ids of itself and the departments that it succeeded
    departments  all of those ids together
    """

    def __init__(
        self, year: int, today: date, only: Collection[int] | None = None, plan: SafeguardPlan | None = None
    ) -> None:
        self.year, self.today, self.day = year, today, day_within(year, today)
        self.plan = plan or SafeguardPlan.objects.filter(fiscal_year=year).first() or SafeguardPlan(fiscal_year=year)
        self._only = only

    @cached_property
    def lineage(self) -> Lineage:
        return Lineage(self.day)

    @cached_property
    def lines(self) -> dict[Department, set[int]]:
        return {
            one: self.lineage.with_predecessors(pk)
            for pk, one in self.lineage.departments.items()
            if one.kind == DepartmentKind.SECTION and (self._only is None or pk in self._only)
        }

    @cached_property
    def departments(self) -> set[int]:
        return set[int]().union(*self.lines.values())

    @property
    def late_note(self) -> str:
        """A note that a past year's figures include work done after the year ended, or "" for the current year."""
        if self.day >= self.today:
            return ""
        return "課と名簿は年度末のものです。この年度分の点検、受講および改善は、年度の終了後に行ったものを含みます。"

    def state(self, is_done: bool, due_on: date | None) -> str:
        """Return DONE, OVERDUE or OPEN for an obligation, as of today."""
        return DONE if is_done else OVERDUE if due_on and due_on < self.today else OPEN

    def grouped(self, rows: Iterable[Any]) -> dict[Department, list[Any]]:
        """Return a dict from each section (課) to the `rows` of it and of the former departments that it succeeded."""
        stored = defaultdict(list)
        for row in rows:
            stored[row.department_id].append(row)
        return {section: [row for pk in sorted(line) for row in stored[pk]] for section, line in self.lines.items()}

    def url(self, page: str, section: Department) -> str:
        return f"{reverse(page)}?year={self.year}&section={section.pk}"

    def name_of(self, department: int) -> str:
        """Return the full name of the department, or the names of its successors if it has ended by the scope's day."""
        return "、".join(self.lineage.departments[pk].full_name for pk in self.lineage.heirs(department))


def permitted_department_ids(actor: Actor, action: str) -> set[int] | None:
    """Return the ids of the departments on which `actor` may perform `action`, or None for all departments."""
    if not isinstance(actor, User) or rules.may_on_all(actor, action):
        return None
    return actor.departments_of(rules.charges(actor, action))
