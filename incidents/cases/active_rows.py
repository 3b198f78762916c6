"""Loads the child rows of incidents that are not soft-deleted, cached for the request."""

from django.db.models import Model

from nerima_core.common.request_cache import request_cached


@request_cached
def rows_of[Row: Model](model: type[Row], incidents: tuple[int, ...]) -> list[Row]:
    return list(model._default_manager.filter(incident__in=incidents, is_removed=False))
