"""A context variable's value for the length of a block (its token does this itself from Python 3.14)."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import TypeVar

Value = TypeVar("Value")


@contextmanager
def set_to(variable: ContextVar[Value], value: Value) -> Iterator[None]:
    """The earlier value holds again however the block ends."""
    token = variable.set(value)
    try:
        yield
    finally:
        variable.reset(token)
