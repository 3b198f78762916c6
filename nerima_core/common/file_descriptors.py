"""Locks that end with their process, although a child that it forked lives on."""

import os
from collections.abc import Iterator
from contextlib import contextmanager

_held: set[int] = set()


@contextmanager
def not_inherited(descriptor: int) -> Iterator[None]:
    """A child that is forked in the block does not share the open file or socket, nor its lock."""
    _held.add(descriptor)
    try:
        yield
    finally:
        _held.discard(descriptor)


def _let_go() -> None:
    while _held:
        with open(os.devnull) as nothing:  # not closed: the child's copy of its owner may still do that
            os.dup2(nothing.fileno(), _held.pop(), inheritable=False)


os.register_at_fork(after_in_child=_let_go)
