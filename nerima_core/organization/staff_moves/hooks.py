"""Hooks that let higher apps update their own staff lists during a bulk staff move.

Apps register them in `AppConfig.ready`.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, Protocol

from nerima_core.history.write_context import WriteContext
from nerima_core.organization.models import Department, User


@dataclass(frozen=True)
class Move:
    """One person's move in a bulk staff move. The person may have no account.

    number       the staff number (職員番号) in half-width characters if an app's staff list has it, else the username
    departments  the departments on the person's rows of the table; empty for someone who leaves service (退職)
    keeps        a concurrent post (兼務): the person also keeps their current posts, so nothing ends
    """

    number: str
    name: str
    user: User | None
    departments: tuple[Department, ...]
    keeps: bool = False

    def leaves(self, department_ids: Collection[int]) -> bool:
        """Return whether the move leaves the person in none of these departments; False for a concurrent post.

        Pass a department together with its successors on the move date.
        """
        return not self.keeps and not any(one.pk in department_ids for one in self.departments)


class Follower(Protocol):
    """The interface of an app's own staff list that is updated along with a bulk staff move.

    `save` and `cancel` run in the move's transaction, and a DomainError aborts the whole operation.
    """

    code: str  # identifies this list's data in the undo log
    title: str  # the heading above this list's lines in the preview

    def known(self, numbers: Collection[str], on: date) -> Mapping[str, str]:
        """Return {staff number: name} for those of `numbers` that are in this app's staff list.

        A bulk staff move then does not reject their rows as unknown.
        """

    def preview(self, moves: Sequence[Move], on: date) -> Sequence[str]:
        """Return one sentence for each change that `save` would make."""

    def save(self, moves: Sequence[Move], on: date, write: WriteContext) -> Any:
        """Apply the moves to this staff list, and return JSON-serializable data that is stored for `cancel`."""

    def cancel(self, saved: Any, on: date, write: WriteContext) -> None:
        """Undo `save`, which returned `saved`. Called only before `on`."""


_FOLLOWERS: dict[str, Follower] = {}


def register(follower: Follower) -> None:
    """Register a staff list to be updated by bulk staff moves, replacing any that has the same code."""
    _FOLLOWERS[follower.code] = follower


def followers() -> list[Follower]:
    """Return the staff lists that bulk staff moves update, in order of registration."""
    return list(_FOLLOWERS.values())
