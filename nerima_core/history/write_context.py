"""The one write path: who writes what and why, known to every history row that the write leaves."""

from contextlib import AbstractContextManager
from contextvars import ContextVar
from dataclasses import dataclass
from typing import NamedTuple, Protocol


class ActorText(NamedTuple):
    """操作者: the actor's name, department and role as they read at the moment of the write."""

    name: str
    department: str
    role: str


class Actor(Protocol):
    """Whoever can stand in the trail: a user, or the system itself (pk None)."""

    @property
    def pk(self) -> int | None:
        """The user's number."""

    def acting_as(self, action: str = "") -> ActorText:
        """The texts that the trail keeps of whoever does `action`."""


class SystemActor:
    """システム: commands that nobody in particular started."""

    pk: int | None = None

    def acting_as(self, action: str = "") -> ActorText:
        """Name and role read 「システム」; there is no department."""
        return ActorText("システム", "", "システム")


SYSTEM = SystemActor()


@dataclass(frozen=True)
class WriteContext:
    """One write in progress."""

    actor: Actor
    action: str
    reason: str


_current: ContextVar[WriteContext | None] = ContextVar("history_write", default=None)
_request_id: ContextVar[str] = ContextVar("history_request_id", default="")


def current_write() -> WriteContext | None:
    """The write in progress, or None outside `save_as`."""
    return _current.get()


def writing(write: WriteContext) -> AbstractContextManager[object]:
    """Everything saved inside belongs to `write`."""
    return _current.set(write)


def current_request_id() -> str:
    """The id that ties together all rows written by one request or command; empty outside both."""
    return _request_id.get()


def request_id(value: str) -> AbstractContextManager[object]:
    """All writes inside carry `value` as their request id."""
    return _request_id.set(value)
