"""小分け: long rows of things, some at a time (itertools.batched comes with Python 3.12)."""

from collections.abc import Iterable, Iterator
from itertools import islice
from typing import TypeVar

Thing = TypeVar("Thing")


def batched(things: Iterable[Thing], size: int) -> Iterator[list[Thing]]:
    """Lists of `size` things each, the last perhaps shorter."""
    rest = iter(things)
    while batch := list(islice(rest, size)):
        yield batch
