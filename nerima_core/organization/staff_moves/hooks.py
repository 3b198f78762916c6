"""Higher apps whose own lists of staff follow a table of moves. They register in `AppConfig.ready`."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, Protocol

from nerima_core.history.write_context import WriteContext
from nerima_core.organization.models import Department, User


@dataclass(frozen=True)
class Move:
    """One person of a table, with or without an account.

    number       職員番号 in half-width characters; of somebody with an account, the 利用者名
    departments  where the table puts the person from its day on; empty for who leaves (退職)
    keeps        兼務: the person also stays where they are, so nothing of theirs ends
    """

    number: str
    name: str
    user: User | None
    departments: tuple[Department, ...]
    keeps: bool = False

    def leaves(self, department_ids: Collection[int]) -> bool:
        """Whether the person is in none of these afterwards; pass a department with its successors on the day."""
        return not self.keeps and not any(one.pk in department_ids for one in self.departments)


class Follower(Protocol):
    """A list of staff. `save` and `cancel` run in the table's transaction; a DomainError refuses the whole step."""

    code: str  # stored with each table
    title: str  # heads its lines in the preview

    def known(self, numbers: Collection[str], on: date) -> Mapping[str, str]:
        """Those of `numbers` that it lists, each with the person's name: their rows are no error."""

    def preview(self, moves: Sequence[Move], on: date) -> Sequence[str]:
        """What `save` would do, a sentence each."""

    def save(self, moves: Sequence[Move], on: date, write: WriteContext) -> Any:
        """Follow the moves. Returns JSON, which is stored for `cancel`."""

    def cancel(self, saved: Any, on: date, write: WriteContext) -> None:
        """Undo `save`, which returned `saved`. Called only before `on`."""


_FOLLOWERS: dict[str, Follower] = {}


def register(follower: Follower) -> None:
    """The same code registered again replaces itself."""
    _FOLLOWERS[follower.code] = follower


def followers() -> list[Follower]:
    """In the order of their registration."""
    return list(_FOLLOWERS.values())
