"""Work on many rows, in which one that fails does not stop the others."""

import logging
from collections.abc import Callable, Iterable

logger = logging.getLogger("common.failures")

_AWAY_IN_A_ROW = 5  # then it is the store that is away, and each further row would only wait for it


def each[Row, Result](rows: Iterable[Row], work: Callable[[Row], Result]) -> list[Result]:
    """The results of `work` for all `rows`. Each failure is logged, and the first is raised after the last row."""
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
            if away == _AWAY_IN_A_ROW:
                break
    if first:
        raise first
    return results
