"""A per-request cache, so that a read-only page loads each value once however many of its parts need it.

Decorate both the function and the view:

    @request_cached
    def facts_of(incident, day): ...

    @with_request_cache
    def view_incident(request, pk): ...
"""

from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import wraps
from inspect import unwrap
from typing import Any

from django.http import HttpRequest, HttpResponseBase
from django.template.response import SimpleTemplateResponse

_RESULTS: ContextVar[dict[Hashable, Any] | None] = ContextVar("repeated_reads", default=None)


@contextmanager
def request_cache_scope() -> Iterator[None]:
    """Cache the results of `request_cached` functions within the block, which must not write to the database.

    A nested block shares the outer block's cache.
    """
    outer = _RESULTS.get()
    with _RESULTS.set({} if outer is None else outer):
        yield


@contextmanager
def separate_request_cache() -> Iterator[None]:
    """Give the block an empty cache in place of the active one, so that it runs every query that it depends on."""
    with _RESULTS.set(None if _RESULTS.get() is None else {}):
        yield


def with_request_cache(view: Callable[..., Any]) -> Callable[..., Any]:
    """Decorate a view so that its GET requests, including template rendering, run inside `request_cache_scope`."""

    @wraps(view)
    def respond(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        if request.method != "GET":
            return view(request, *args, **kwargs)
        with request_cache_scope():
            response = view(request, *args, **kwargs)
            return response.render() if isinstance(response, SimpleTemplateResponse) else response

    return respond


def remember[T](function: Callable[..., T], result: T, *args: Hashable) -> None:
    """Store `result` as the cached value of the `request_cached` function for `args`, if a cache scope is active."""
    if (results := _RESULTS.get()) is not None:
        results[unwrap(function), args] = result


def request_cached[**P, T](function: Callable[P, T]) -> Callable[P, T]:
    """Decorate a function to cache its result by arguments inside `request_cache_scope`. Do not modify the result."""

    @wraps(function)
    def read(*args: P.args, **kwargs: P.kwargs) -> T:
        if (results := _RESULTS.get()) is None:
            return function(*args, **kwargs)
        if (key := (function, args, *kwargs.items())) not in results:
            results[key] = function(*args, **kwargs)
        result: T = results[key]
        return result

    return read
