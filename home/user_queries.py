"""The dashboard's long queries, compiled once for a user and a day."""

from collections.abc import Callable, Hashable
from datetime import date
from functools import lru_cache, partial
from typing import Any

from django.db.models import QuerySet

from common.compiled import CompiledQuery
from organization import rules
from organization.models import User

_MOST_USERS = 64


def per_user(build: Callable[[User, date], QuerySet]) -> Callable[[User, date], list[Any]]:
    """Decorates a function that builds a queryset from the permission table and the day; a call gives its rows."""

    @lru_cache(maxsize=_MOST_USERS)
    def compiled(user: User, today: date, reach: Hashable) -> CompiledQuery:
        return CompiledQuery(partial(build, user, today))

    # With other roles or departments it is another query.
    return lambda user, today: compiled(user, today, rules.reach(user))()
