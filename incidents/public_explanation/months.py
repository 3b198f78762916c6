"""Formats an incident's month of occurrence for the public page and the yearly table. Neither shows the day."""

from dataclasses import replace

from incidents import occurrence
from nerima_core.common.wareki import PartialDate, Precision, era_of

_UNDERSTOOD = "令和"  # the era name that the table omits


def page_month(day: PartialDate) -> str:
    """Format a date as a month for the public page, such as 「令和6年5月」.

    If no single month is known, return the year or whatever is known. A range of months shows both ends.
    """
    if occurrence.is_unknown(day):
        return occurrence.display(day)
    if ends := occurrence.ends_of(day):
        return "～".join(dict.fromkeys(map(page_month, ends)))
    if day.start is None or day.end is None or (day.start.year, day.start.month) != (day.end.year, day.end.month):
        return day.told()
    return occurrence.format_month(day.start) + ("" if day.basis == Precision.DAY else day.qualifier)


def table_month(day: PartialDate) -> str:
    """Format a date as a month for the yearly table, omitting the Reiwa era: 「3年5月」, but 「平成31年4月」.

    If no month is known, return the year or whatever is known. A range of months shows both ends: 「3年5月～3年6月」.
    """
    if occurrence.is_unknown(day):
        return occurrence.UNKNOWN
    if day.start is None:
        return ""
    if ends := occurrence.ends_of(day):
        first, last = (table_month(replace(end, text="")) for end in ends)
        # Without its era, the end would be read as being in the same era as the start.
        era = _UNDERSTOOD if era_of(day.start).name != _UNDERSTOOD and last[0] in "元123456789" else ""
        return first if first == last else f"{first}～{era}{last}"
    is_one_month = day.end and (day.start.year, day.start.month) == (day.end.year, day.end.month)
    if day.end is None or not is_one_month or era_of(day.end) != era_of(day.start):
        return day.display().removeprefix(_UNDERSTOOD)
    return occurrence.format_month(day.start).removeprefix(_UNDERSTOOD)
