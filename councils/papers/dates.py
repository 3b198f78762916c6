"""Prints the date at the head of a paper in the paper's style, however it was typed."""

from nerima_core.common import wareki
from registry.records.sheets.values import on_paper


def in_paper_style(typed: str) -> str:
    """Return 令和9年1月26日 for R9.1.26. Words that are no date, such as a meeting's name, stay as they are."""
    try:
        return on_paper(wareki.parse(typed))
    except wareki.DateTextError:
        return typed
