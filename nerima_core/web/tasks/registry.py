"""The task sources of all apps."""

from datetime import date
from functools import cache
from typing import Any, cast

from django.core.exceptions import ImproperlyConfigured
from django.db.models import QuerySet
from django.utils.module_loading import autodiscover_modules

from nerima_core.common import municipality
from nerima_core.organization.models import User
from nerima_core.organization.permissions import RULES
from nerima_core.web.menu import PAGES
from nerima_core.web.tasks.fallback_assignees import with_fallback
from nerima_core.web.tasks.sources import TaskSource

_SOURCES: list[tuple[type[TaskSource], dict[str, Any]]] = []


def register[Source: type[TaskSource]](source: Source, **options: Any) -> Source:
    """Register a task source class. Use it as a decorator, or call it once per set of attribute overrides (`options`).

    Raises ImproperlyConfigured for a source that would silently be nobody's task, or be counted nowhere.
    """
    declared = source(User(), date.min, {}, **options)
    missing = [name for name in ("code", "order", "actions", "counted_in") if not hasattr(declared, name)]
    if missing:
        raise ImproperlyConfigured(f"{source.__name__} lacks {', '.join(missing)}")
    actions = {*declared.actions, *(declared.calendar.actions if declared.calendar else ())}
    if unknown := (actions - RULES.keys()) | ({declared.counted_in} - {None, *PAGES}):
        raise ImproperlyConfigured(f"{source.__name__} names what is no action or no list of the menu: {unknown}")
    _SOURCES.append((with_fallback(cast(type, source), declared.actions), options))
    return source


@cache
def _discover() -> None:
    """Import every app's `tasks` module. This waits until first use, so that commands that show no tasks skip it."""
    autodiscover_modules("tasks")


def sources_for(user: User, day: date, trail: dict[int, Any] | None = None) -> list[TaskSource]:
    """Return an instance of every registered task source, bound to the user and the day and sorted by `order`.

    `trail` has the audit links that the page has already read (see `ResultCache.get`).
    """
    _discover()
    shared: dict[Any, Any] = {"trail": {} if trail is None else trail}
    return sorted((source(user, day, shared, **options) for source, options in _SOURCES), key=lambda one: one.order)


def open_rows(code: str, day: date) -> list[QuerySet]:
    """Return a queryset of open rows for each task source with this code, whoever's tasks they are.

    It is empty for a source whose feature is switched off. This is for chasing overdue work (督促). Raises LookupError
    for an unknown code.
    """
    municipality.current()  # a background job has not yet loaded which features are on
    sources = [source for source in sources_for(User(), day) if source.code == code]
    found = [source.rows() if source.is_on() else source.rows().none() for source in sources]
    if not found:
        raise LookupError(code)
    return found
