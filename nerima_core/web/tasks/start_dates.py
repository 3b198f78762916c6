"""Expressions for when a row became a task, read from the audit trail."""

from datetime import date, datetime
from functools import cache

from django.db.models import OuterRef, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.utils import timezone

from nerima_core.history.models import TrackedModel


@cache
def first_written(model: type[TrackedModel], *same: str) -> Subquery:
    """Return a subquery for when a row first had its current values in the fields `same`.

    Without any fields, it gives the time when the row was created.
    """
    trail = model.history.filter(id=OuterRef("pk"), **{name: OuterRef(name) for name in same})
    return first_of(trail)


@cache
def last_changed(model: type[TrackedModel], name: str) -> Subquery:
    """Return a subquery for when the row's field `name` last got its current value, such as by a reopening."""
    others = model.history.filter(id=OuterRef(OuterRef("pk"))).exclude(**{name: OuterRef(OuterRef(name))})
    before = Subquery(others.order_by("-history_id").values("history_id")[:1])
    return first_of(model.history.filter(id=OuterRef("pk"), history_id__gt=Coalesce(before, 0)))


def first_of(trail: QuerySet) -> Subquery:
    """Return a subquery for the time of the earliest history row in `trail`."""
    return Subquery(trail.order_by("history_id").values("history_date")[:1])


@cache
def last_written(model: type[TrackedModel]) -> Subquery:
    return last_of(model.history.filter(id=OuterRef("pk")))


def last_of(trail: QuerySet) -> Subquery:
    return Subquery(trail.order_by("-history_id").values("history_date")[:1])


def local_day(moment: date | None) -> date | None:
    if isinstance(moment, datetime):
        return timezone.localdate(moment)
    return moment


def latest(*moments: date | None) -> date | None:
    """Return the latest local date among the dates and datetimes that are not None; None if there are none."""
    return max(filter(None, map(local_day, moments)), default=None)
