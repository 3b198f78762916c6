"""Finds the rows that depend on an activity, and would be left over when it is abolished."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from django.db.models import Model, QuerySet
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.organization import rules as permissions
from nerima_core.organization.models import Department, User
from registry.activities.consistency.rules import Inconsistency, Rule, all_rules
from registry.activities.models import ActivityVersion


class LeftoverRowsRule(Rule):
    """A consistency rule that finds rows which continue after an activity that they refer to is abolished."""

    label, audited_in = "業務の廃止", "activities"
    relation = "業務"  # what the activity is to the row
    advice: str
    notice = timedelta(days=30)  # rows become tasks this long before the abolition, since ending them takes time
    is_foreseen = True

    def hanging_on(self, activities: Any, day: date) -> QuerySet:
        """Return the rows that still depend on one of `activities` (primary keys, or a queryset of them) on `day`."""
        raise NotImplementedError

    def links(self, rows: Sequence[Any]) -> Iterable[tuple[int, int]]:
        """Return a (row pk, activity pk) pair for each activity that each row refers to."""
        return [(row.pk, row.activity_id) for row in rows]

    def leftover(self, misfit: Inconsistency, abolished: ActivityVersion) -> None:
        """Fill in the inconsistency's remedies and other row-specific details. Does nothing by default."""

    def rows(self, day: date) -> QuerySet:
        return self.hanging_on(self._abolished(day).values("activity"), day)

    def misfits(self, rows: Sequence[Any], day: date) -> Iterator[Inconsistency]:
        links, named = set(self.links(rows)), defaultdict(list)
        abolished = {one.activity_id: one for one in self._abolished(day).filter(activity__in={pk for _, pk in links})}
        for pk, activity in sorted(link for link in links if link[1] in abolished):
            named[pk].append(abolished[activity])
        for row in rows:
            until = getattr(row, "valid_to", None) or date.max
            if causes := [one for one in named[row.pk] if one.abolished_on < until]:
                yield self._misfit(row, causes, day)

    def _misfit(self, row: Any, causes: list[Any], day: date) -> Inconsistency:
        words = "".join(
            f"{self.relation}「{one.name}」は、{format_date(one.abolished_on)}に"
            + ("廃止されます。" if one.abolished_on > day else "廃止されています。")
            for one in causes
        )
        since = max(min(one.abolished_on for one in causes), getattr(row, "valid_from", None) or date.min)
        misfit = Inconsistency(
            self, row, words + self.advice, [f"{one.activity_id} {one.abolished_on}" for one in causes], since
        )
        self.leftover(misfit, causes[0])
        return misfit

    def _abolished(self, day: date) -> QuerySet:
        return ActivityVersion.objects.filter(abolished_on__lte=day + self.notice)


@dataclass(frozen=True)
class DependentRow:
    """A row that depends on an activity, as listed on the page that abolishes the activity."""

    title: str
    url: str
    departments: str


def visible_dependent_rows(user: User, activity: int, day: date) -> list[DependentRow]:
    """Return the rows that still depend on the activity on `day`, as far as the user may see them.

    The abolition page lists them.
    """
    lines = {}
    for rule in _rules():
        view = f"view_{rule.model._meta.model_name}"
        rows = permissions.permitted(rule.hanging_on([activity], day), user, view)
        # Most registers have no such row, and the query that reads whole rows takes long to build.
        if not rows.exists():
            continue
        for row in rule.read(rows.order_by("pk")):
            names = "、".join(one.full_name for one in rule.departments_of(row))
            lines[rule.url_of(row)] = DependentRow(rule.title_of(row), rule.url_of(row), names)
    return list(lines.values())


def affected_departments(version: ActivityVersion, on: date) -> list[Department]:
    """Return the departments affected by abolishing the activity from `on`: its own, and those with dependent rows.

    The rows are read as of the day before `on`, or today if that is earlier, so that an undo also reaches a department
    that has since ended its record.
    """
    rows = dependents_before_abolition(version.activity_id, on)
    return list(dict.fromkeys([version.department, *(one for rule, row in rows for one in rule.departments_of(row))]))


def dependents_before_abolition(activity: int, on: date) -> list[tuple[LeftoverRowsRule, Model]]:
    """Return (rule, row) for every row, of any department, that depended on the activity before its abolition from
    `on`.
    """
    day = min(on - timedelta(days=1), timezone.localdate())
    return [(rule, row) for rule in _rules() for row in rule.read(rule.hanging_on([activity], day))]


def _rules() -> list[LeftoverRowsRule]:
    return [rule for rule in all_rules().values() if isinstance(rule, LeftoverRowsRule)]
