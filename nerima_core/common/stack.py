"""Works around python/cpython#142183, which only the later patch releases of Python 3.13 and 3.14 mend.

Python maps a 16 kB chunk whenever a call crosses the end of its frame stack, and unmaps it on return. Django's deep,
short calls cross one thousands of times in a page. A frame of 1 MB gets a chunk of 2 MB, and all calls below it fit.
"""

from collections.abc import Callable
from typing import ParamSpec, TypeVar

P = ParamSpec("P")
T = TypeVar("T")


def call_on_large_stack(function: Callable[P, T], /, *args: P.args, **kwargs: P.kwargs) -> T:
    return function(*args, **kwargs)


call_on_large_stack.__code__ = call_on_large_stack.__code__.replace(co_stacksize=2**20 // 8)
