"""Computes the deadlines that a year's safeguards plan does not state directly."""

from collections.abc import Iterable
from datetime import date

from nerima_core.common import fiscal_year
from oversight.safeguards.board.evidence import Work
from oversight.safeguards.models import SafeguardPlan


def last_deadline(plan: SafeguardPlan) -> date:
    """Return the latest deadline of the plan's enabled duties, and at least the last day of its fiscal year.

    March's logs are reviewed in April, and other duties may also be due after the year ends.
    """
    days: list[date | None] = [fiscal_year.last_day(plan.fiscal_year)]
    if plan.handlers:
        days.append(plan.handlers_due_on)
    if plan.self_check:
        days.append(plan.self_check_due_on)
    if plan.training:
        days.extend(course.due_on for course in plan.courses.all() if not course.is_removed)
    if plan.log_review:
        days.append(fiscal_year.first_day(plan.fiscal_year + 1).replace(day=plan.log_due_day))
    return max(filter(None, days))


def handlers_deadline(plan: SafeguardPlan, works: Iterable[Work]) -> date | None:
    """Return the deadline for designating handlers for `works`, or None if the plan has no such deadline.

    It is later than the plan's if every work (事務) without handlers begins holding its file only after that date.
    """
    if plan.handlers_due_on is None:
        return None
    days = [work.held_from or date.min for work in works if not work.has_handlers]
    return max(plan.handlers_due_on, min(days, default=date.min))
