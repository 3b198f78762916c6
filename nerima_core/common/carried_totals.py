"""Gives the registers the yearly totals from before the move to this application (移行値).

The annual report stores them. It is in a higher layer, so it registers its reader here at start-up.
"""

from collections.abc import Callable, Mapping

from nerima_core.common import fiscal_year

Totals = Mapping[int, Mapping[str, int]]  # by fiscal year, oldest first, and then by the figure's code
_READERS: dict[str, Callable[[], Totals]] = {}


def register_reader(reader: Callable[[], Totals]) -> None:
    """Register the function that loads the totals."""
    _READERS["totals"] = reader


def load() -> Totals:
    """Return the totals of every fiscal year that has any, in one query."""
    return _READERS["totals"]()


def describe_gap(code: str, noun: str, *, with_numbers: bool) -> str:
    """Return the note that a list of `noun` may lack the years with a total for the figure `code`, or ""."""
    years = [
        fiscal_year.label(year) + (f"（{totals[code]:,}件）" if with_numbers else "")
        for year, totals in load().items()
        if totals.get(code)
    ]
    if not years:
        return ""
    return f"{'、'.join(years)}の{noun}は、合計だけの移行値です。個別に登録したもの以外は、この一覧にありません。"
