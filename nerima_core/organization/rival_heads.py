"""Finds the departments to which a reorganization would give several heads (課長), and keeps the chosen one."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Protocol

from django.db.models import Q

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import WriteContext
from nerima_core.organization import reassignment
from nerima_core.organization.models import Assignment, Department, Role, User

ALL_STAY = 0  # chosen instead of a user's key


class Successor(Protocol):
    """A department after the reorganization, which may not be saved yet."""

    @property
    def full_name(self) -> str: ...


@dataclass(frozen=True)
class RivalHeads:
    """The heads who would meet in one department.

    `key` names the question among the reorganization's choices. `chosen` is a user's key, `ALL_STAY`, or None until the
    question is answered.
    """

    key: str
    department_name: str
    assignments: list[Assignment]
    chosen: int | None

    @property
    def users(self) -> list[User]:
        return list(dict.fromkeys(row.user for row in self.assignments))


def find(
    before: Sequence[Department], after: Sequence[Successor], on: date, choices: Mapping[str, int]
) -> list[RivalHeads]:
    """Return the successors that would gain a second head. In a split, `choices` says where each head goes."""
    existing = {unit.pk: place for place, unit in enumerate(after) if isinstance(unit, Department)}
    heads = Assignment.objects.as_of(on).filter(role=Role.HEAD, stands_in_for=None, user__is_active=True)
    heads = heads.filter(department__in=[*(unit.pk for unit in before), *existing])
    arriving: dict[int | None, list[Assignment]] = defaultdict(list)
    for row in heads.select_related("user").order_by("pk"):
        moves_to = 0 if len(after) == 1 else choices.get(f"{reassignment.key_of(Assignment, 'department')}:{row.pk}")
        arriving[existing.get(row.department_id, moves_to)].append(row)
    found = []
    for place, successor in enumerate(after):
        rows = arriving[place]
        key = f"head:{place}"
        users = {row.user_id for row in rows}
        if len(users) > 1 and len({row.department_id for row in rows}) > 1:
            chosen = choices.get(key)
            found.append(RivalHeads(key, successor.full_name, rows, chosen if chosen in {ALL_STAY, *users} else None))
    return found


def require_answers(rivals: Sequence[RivalHeads]) -> None:
    """Raise DomainError if a department's head has not been chosen."""
    if names := [rivalry.department_name for rivalry in rivals if rivalry.chosen is None]:
        raise DomainError(f"{'、'.join(names)}の、改正後の課長を選択してください。")


def end_unchosen(rivals: Sequence[RivalHeads], on: date, write: WriteContext) -> None:
    """End on `on` the roles of the heads who were not chosen, and those of their deputies."""
    for rivalry in rivals:
        if rivalry.chosen in (None, ALL_STAY):
            continue
        for head in (row for row in rivalry.assignments if row.user_id != rivalry.chosen):
            deputies = Assignment.objects.filter(stands_in_for=head.user, department=head.department_id)
            for row in (head, *deputies.filter(Q(valid_to=None) | Q(valid_to__gt=on))):
                row.end_on(on)
                row.save_as(write.actor, action=write.action, reason=write.reason)
