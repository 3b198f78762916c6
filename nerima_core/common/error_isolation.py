"""Processes many rows so that one row's failure does not stop the others."""

import logging
from collections.abc import Callable, Iterable

logger = logging.getLogger("common.failures")

_MAX_TRANSIENT_ERRORS = (
    5  # after this many transient errors in a row, the storage is down and further rows would only wait
)


def each[Row, Result](rows: Iterable[Row], work: Callable[[Row], Result]) -> list[Result]:
    """Call `work` on every row and return the results, continuing past rows that fail.

    Each exception is logged, and the first is re-raised at the end. Five transient errors in a row stop the loop early.
    """
    results, first, away = [], None, 0
    for row in rows:
        try:
            results.append(work(row))
            away = 0
        except Exception as fault:
            logger.exception(
                "row %s %s failed", type(row).__name__, row if isinstance(row, int) else getattr(row, "pk", "")
            )
            first = first or fault
            away = away + 1 if getattr(fault, "is_passing", False) else 0
            if away == _MAX_TRANSIENT_ERRORS:
                break
    if first:
        raise first
    return results
