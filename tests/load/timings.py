"""The response times of a load test, with its first minute apart: then everybody signs in and opens a first home."""

from collections.abc import Iterable
from statistics import median, quantiles

FIRST_MINUTE = 60


def by_period(timings: Iterable[tuple[float, float]]) -> list[str]:
    """`timings` are the second of the run in which each request ended, and its milliseconds."""
    periods: dict[str, list[float]] = {"最初の1分": [], "その後": []}
    for second, milliseconds in timings:
        periods["最初の1分" if second < FIRST_MINUTE else "その後"].append(milliseconds)
    return [
        f"{name}: {len(times):,}回、中央値 {median(times):.0f}ミリ秒、95％点 {_slow_end(times):.0f}ミリ秒"
        for name, times in periods.items()
        if len(times) > 1
    ]


def _slow_end(times: list[float]) -> float:
    return quantiles(times, n=20, method="inclusive")[-1]
