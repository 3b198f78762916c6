"""An incident's rows that were not removed, read once for all the parts of a page."""

from typing import Any

from nerima_core.common.repeated_reads import read_once


@read_once
def rows_of(model: Any, incidents: tuple[int, ...]) -> list[Any]:
    return list(model.objects.filter(incident__in=incidents, is_removed=False))
