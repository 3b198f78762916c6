"""Keeps forked children from inheriting file descriptors, so that a lock ends with the process that took it."""

import os
from collections.abc import Iterator
from contextlib import contextmanager

_held: set[int] = set()


@contextmanager
def not_inherited(descriptor: int) -> Iterator[None]:
    """Keep a child that is forked inside the block from sharing this open file or socket, and its lock."""
    _held.add(descriptor)
    try:
        yield
    finally:
        _held.discard(descriptor)


def _release_in_child() -> None:
    while _held:
        # replace, not close: the child's copy of the owning object may close it later
        with open(os.devnull) as nothing:
            os.dup2(nothing.fileno(), _held.pop(), inheritable=False)


os.register_at_fork(after_in_child=_release_in_child)
