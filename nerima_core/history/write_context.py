"""The context of the write in progress: its actor, action, reason and request id, which every history row records."""

from contextlib import AbstractContextManager
from contextvars import ContextVar
from dataclasses import dataclass
from typing import NamedTuple, Protocol


class ActorText(NamedTuple):
    """The actor's (操作者) name, department and role as text, at the moment of a write."""

    name: str
    department: str
    role: str


class Actor(Protocol):
    """Whoever a write is attributed to in the audit trail: a user, or the system itself (pk None)."""

    @property
    def pk(self) -> int | None:
        """The user's primary key, or None for the system."""

    def acting_as(self, action: str = "") -> ActorText:
        """Return the name, department and role that the audit trail records for this actor doing `action`."""


class SystemActor:
    """The actor that the audit trail records for writes that no user made, such as those of commands."""

    pk: int | None = None

    def acting_as(self, action: str = "") -> ActorText:
        """Return "システム" as the name and role for the audit trail, with no department."""
        return ActorText("システム", "", "システム")


SYSTEM = SystemActor()


@dataclass(frozen=True)
class WriteContext:
    """The actor, action and reason of a tracked write in progress."""

    actor: Actor
    action: str
    reason: str


_current: ContextVar[WriteContext | None] = ContextVar("history_write", default=None)
_request_id: ContextVar[str] = ContextVar("history_request_id", default="")


def current_write() -> WriteContext | None:
    """Return the tracked write in progress, such as a `save_as` or a bulk write, or None if there is none."""
    return _current.get()


def writing(write: WriteContext) -> AbstractContextManager[object]:
    """Return a context manager that attributes every save inside it to `write`."""
    return _current.set(write)


def current_request_id() -> str:
    """Return the id shared by the history rows that the current request or job writes; "" if none is set.

    A command has one only if it uses `request_id`.
    """
    return _request_id.get()


def request_id(value: str) -> AbstractContextManager[object]:
    """Return a context manager in which every history row gets `value` as its request id."""
    return _request_id.set(value)
