"""A page that writes nothing reads each thing once, however many of its parts ask for it.

@read_once
def facts_of(incident, day): ...

@shares_reads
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
    """Around code that writes nothing. A block inside another shares its results."""
    outer = _RESULTS.get()
    with _RESULTS.set({} if outer is None else outer):
        yield


def with_request_cache(view: Callable[..., Any]) -> Callable[..., Any]:
    """A view whose GET runs inside `request_cache_scope`, its template included."""

    @wraps(view)
    def respond(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        if request.method != "GET":
            return view(request, *args, **kwargs)
        with request_cache_scope():
            response = view(request, *args, **kwargs)
            return response.render() if isinstance(response, SimpleTemplateResponse) else response

    return respond


def remember[T](function: Callable[..., T], result: T, *args: Hashable) -> None:
    """Give a `request_cached` function the result that the page has read in another way."""
    if (results := _RESULTS.get()) is not None:
        results[unwrap(function), args] = result


def request_cached[**P, T](function: Callable[P, T]) -> Callable[P, T]:
    """Inside `request_cache_scope`, equal arguments give the first result, which callers must not modify."""

    @wraps(function)
    def read(*args: P.args, **kwargs: P.kwargs) -> T:
        if (results := _RESULTS.get()) is None:
            return function(*args, **kwargs)
        if (key := (function, args, *kwargs.items())) not in results:
            results[key] = function(*args, **kwargs)
        result: T = results[key]
        return result

    return read
