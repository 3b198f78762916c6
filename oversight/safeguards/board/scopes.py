"""The 課 of a fiscal year, each with its predecessors, whose rows count as its own."""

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
    """Three queries. Who and what is counted is read on `day`; whether it is late, on `today`.

    only         the 課 to look at; None for all
    lines        by 課, the keys of it and its predecessors
    departments  all of these together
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
        """Say of a past year that its figures include what was done after its last day."""
        if self.day >= self.today:
            return ""
        return "課と名簿は年度末のものです。この年度分の点検、受講および改善は、年度の終了後に行ったものを含みます。"

    def state(self, is_done: bool, due_on: date | None) -> str:
        """Of something that is owed."""
        return DONE if is_done else OVERDUE if due_on and due_on < self.today else OPEN

    def grouped(self, rows: Iterable[Any]) -> dict[Department, list[Any]]:
        """By 課, its rows and those of its predecessors."""
        stored = defaultdict(list)
        for row in rows:
            stored[row.department_id].append(row)
        return {section: [row for pk in sorted(line) for row in stored[pk]] for section, line in self.lines.items()}

    def url(self, page: str, section: Department) -> str:
        return f"{reverse(page)}?year={self.year}&section={section.pk}"

    def name_of(self, department: int) -> str:
        """Who does that department's work on the day."""
        return "、".join(self.lineage.departments[pk].full_name for pk in self.lineage.heirs(department))


def within_reach(actor: Actor, action: str) -> set[int] | None:
    """The departments on which `actor` has `action`; None for all."""
    if not isinstance(actor, User) or rules.may_on_all(actor, action):
        return None
    return actor.departments_of(rules.charges(actor, action))
