"""Ensures that no write leaves the municipality without an active administrator (管理者), today or later.

Only a day that had an administrator and would lose them counts. So a new installation can begin, and an existing gap
can be closed in steps.
"""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from datetime import date
from typing import NamedTuple

from django.db import transaction
from django.utils import timezone

from nerima_core.organization.errors import LastAdministrator
from nerima_core.organization.locks import lock_organization
from nerima_core.organization.models import Assignment, Role, User


class Term(NamedTuple):
    """A period in which somebody is an active administrator. `valid_to` is exclusive, and None sets no limit."""

    valid_from: date | None
    valid_to: date | None


@contextmanager
def keeping_an_administrator() -> Iterator[None]:
    """Lock the organization, and run the block in a transaction that must not remove the last administrator.

    Raises LastAdministrator, rolling back, if today or a later day had an administrator before and has none after.
    """
    with transaction.atomic():
        lock_organization()
        before = _terms(_stored_assignments())
        yield
        _require_no_new_gap(before, _terms(_stored_assignments()))


def check_rows(changed: Sequence[User | Assignment]) -> None:
    """Raise LastAdministrator if saving these rows would remove the last administrator for today or a later day.

    Forms and previews call this.
    """
    stored = _stored_assignments()
    before = _terms(stored)
    after = [row for row in stored if row not in changed]
    for row in changed:
        if isinstance(row, Assignment):
            after.append(row)
            continue
        for assignment in after:
            if assignment.user_id == row.pk:
                assignment.user = row
    _require_no_new_gap(before, _terms(after))


def check_terms(after: Sequence[Term]) -> None:
    """Raise LastAdministrator if a day from today on would lose its last administrator.

    `after` has the periods of office that would replace those of all administrators.
    """
    _require_no_new_gap(_terms(_stored_assignments()), after)


def _stored_assignments() -> list[Assignment]:
    return list(Assignment.objects.filter(role=Role.ADMIN).select_related("user"))


def _terms(assignments: Iterable[Assignment]) -> list[Term]:
    return [Term(row.valid_from, row.valid_to) for row in assignments if _counts(row)]


def _counts(assignment: Assignment) -> bool:
    return assignment.role == Role.ADMIN and not assignment.is_cancelled and assignment.user.is_in_service


def _require_no_new_gap(before: Sequence[Term], after: Sequence[Term]) -> None:
    """Raise LastAdministrator for the first day from today that has an administrator in `before` but none in `after`.

    Only today and the days on which a term begins or ends need checking.
    """
    today = timezone.localdate()
    days = {today}
    for term in (*before, *after):
        days.update(day for day in term if day and day > today)
    for day in sorted(days):
        if _is_covered(day, before) and not _is_covered(day, after):
            raise LastAdministrator(day)


def _is_covered(day: date, terms: Sequence[Term]) -> bool:
    return any((term.valid_from or date.min) <= day < (term.valid_to or date.max) for term in terms)
