"""Formats the date at the top of a meeting paper consistently, however it was entered."""

from nerima_core.common import wareki
from registry.records.sheets.values import on_paper


def in_paper_style(typed: str) -> str:
    """Format an entered date for a meeting paper: R9.1.26 → 令和9年1月26日.

    Text that is not a date, such as a meeting's name, is returned unchanged.
    """
    try:
        return on_paper(wareki.parse(typed))
    except wareki.DateTextError:
        return typed
