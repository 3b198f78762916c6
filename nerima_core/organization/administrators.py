"""The rule that no write leaves the municipality without an active administrator (管理者), today or later.

Only the loss of a day counts. So a new installation can begin, and a gap that is already stored can be closed in steps.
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
    """The days on which somebody is an active administrator, as in `Assignment`."""

    valid_from: date | None
    valid_to: date | None


@contextmanager
def keeping_an_administrator() -> Iterator[None]:
    """Lock the organization, and roll the block's writes back with LastAdministrator if they lose a day."""
    with transaction.atomic():
        lock_organization()
        before = _terms(_stored_assignments())
        yield
        _compare(before, _terms(_stored_assignments()))


def check_rows(changed: Sequence[User | Assignment]) -> None:
    """Raise LastAdministrator if saving these rows would lose a day. Forms and previews call this."""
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
    _compare(before, _terms(after))


def check_terms(after: Sequence[Term]) -> None:
    """Raise LastAdministrator if these terms, in place of all stored ones, would lose a day."""
    _compare(_terms(_stored_assignments()), after)


def _stored_assignments() -> list[Assignment]:
    return list(Assignment.objects.filter(role=Role.ADMIN).select_related("user"))


def _terms(assignments: Iterable[Assignment]) -> list[Term]:
    return [Term(row.valid_from, row.valid_to) for row in assignments if _counts(row)]


def _counts(assignment: Assignment) -> bool:
    return assignment.role == Role.ADMIN and not assignment.is_cancelled and assignment.user.is_in_service


def _compare(before: Sequence[Term], after: Sequence[Term]) -> None:
    """Only today, or a day on which a term begins or ends, can be the first that is lost."""
    today = timezone.localdate()
    days = {today}
    for term in (*before, *after):
        days.update(day for day in term if day and day > today)
    for day in sorted(days):
        if _is_covered(day, before) and not _is_covered(day, after):
            raise LastAdministrator(day)


def _is_covered(day: date, terms: Sequence[Term]) -> bool:
    return any((term.valid_from or date.min) <= day < (term.valid_to or date.max) for term in terms)
