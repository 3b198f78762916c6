"""Sheets and Word tables that only go on with the one before: a list's second page, or a 単票's."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from common.tables.sheets import Sheet, SheetRow
from exchange.cells import Day
from exchange.reading import layouts, single_forms
from exchange.reading.headings import Headings


def joined(sheets: Sequence[Sheet], headings: Headings, warnings: list[str]) -> Iterator[Sheet]:
    """The sheets, a form's second half within its first, and a list without a header under the last one's."""
    last: Sheet | None = None
    for sheet in sheets:
        if last is not None and last.is_hidden == sheet.is_hidden:
            if _goes_on_with_form(last, sheet, headings):
                end = last.rows[-1].number
                warnings.append(f"「{sheet.name}」は、「{last.name}」の単票の続きとして読みました。")
                last = replace(last, rows=[*last.rows, *(replace(row, number=end + row.number) for row in sheet.rows)])
                continue
            if header := _header_for(last, sheet, headings):
                warnings.append(f"「{sheet.name}」には見出しがないため、「{last.name}」の見出しで読みました。")
                sheet = replace(sheet, rows=[*header, *sheet.rows])
        if last is not None:
            yield last
        last = sheet
    if last is not None:
        yield last


def _labels(sheet: Sheet, headings: Headings) -> set[str]:
    return {headings.label_of(text) for text in single_forms.first_cells(sheet.rows)} - {""}


def _goes_on_with_form(last: Sheet, sheet: Sheet, headings: Headings) -> bool:
    """Its headings stand down the left too, and are others."""
    labels = _labels(sheet, headings)
    if not labels or not labels.isdisjoint(_labels(last, headings)):
        return False
    is_table = layouts.find_header(sheet.rows, headings).score > 1
    return not is_table and single_forms.score(last.rows, headings) > max(
        layouts.find_header(last.rows, headings).score, 1
    )


def _header_for(last: Sheet, sheet: Sheet, headings: Headings) -> list[SheetRow]:
    """The header of `last`, where the first row has all that an entry needs under it, and figures under its dates."""
    if len(sheet.rows[0].cells) < 3 or layouts.find_header(sheet.rows, headings).score:
        return []
    header = layouts.find_header(last.rows, headings)
    rows = last.rows[header.start : header.end]
    named = {
        at: headings.label_of(cell) for row in rows for at, cell in enumerate(row.cells) if headings.label_of(cell)
    }
    needed = {at: headings.columns[label] for at, label in named.items() if headings.columns[label].required}
    first = sheet.rows[0]
    fits = len(needed) > 1 and all(
        any(map(str.isdigit, first.at(at))) if isinstance(column.widget, Day) else first.at(at)
        for at, column in needed.items()
    )
    return rows if fits else []
