"""The cells of a register's sheet, for the pages that draw it with a margin (templates/web/margin_sheet.html)."""

from dataclasses import dataclass
from functools import cached_property
from html import unescape

from django.db.models import Model
from django.utils import timezone
from django.utils.html import strip_tags

from nerima_core.printing import request_layouts, sheets
from nerima_core.printing.cells import PrintedRow
from nerima_core.printing.layout_validation import WORDING_ERRORS


@dataclass(frozen=True)
class Cell:
    """One labelled row of a register entry's official printed form, for display on a web page."""

    row: PrintedRow

    @property
    def key(self) -> str:
        return self.row.field

    @property
    def label(self) -> str:
        return "".join(line.text for line in self.row.label)

    @cached_property
    def text(self) -> str:
        """The cell's printed content as plain text, without the options that are not ticked."""
        content = self.row.content
        if self.row.kind == "boxes":
            return "".join(digit or "-" for digit in content).strip("-")
        if self.row.kind == "options":
            return "、".join(_plain(option.text) for option in content if option.ticked)
        if self.row.kind == "blocks":
            return "\n".join(f"{block.heading}\n{_plain(block.text)}" for block in content)
        return "\n".join(map(_plain, content))


@dataclass(frozen=True)
class SheetCells:
    code: str
    form_label: str
    title: str
    note: str  # the line above the table, which marks a change or an end
    cells: list[Cell]


def read_sheet(code: str, version: Model, baseline: Model | None = None) -> SheetCells:
    """Return the cells of the official form `code` for a register entry's version, in the layout for its date.

    A draft uses today's layout. Differences from `baseline` are marked. The versions must be loaded with whatever that
    form's `values` function reads.
    """
    sheet = sheets.get(code)
    layout = sheets.layout_for(sheet, version, today=timezone.localdate())
    earlier = sheet.values(baseline) if baseline else None
    return cells_of(sheet, sheet.values(version), layout.as_mapping(), earlier)


def former_texts(code: str, version: Model, earlier: Model) -> dict[str, str]:
    """Return a dict from cell key to the text in `earlier`, for each cell that differs between the two versions.

    Both versions are rendered with the same layout, so a change of layout is not reported as a difference.
    """
    sheet = sheets.get(code)
    layout = sheets.layout_for(sheet, version, today=timezone.localdate()).as_mapping()
    before = sheet.values(earlier)
    texts = {cell.key: cell.text for cell in cells_of(sheet, before, layout).cells}
    cells = cells_of(sheet, sheet.values(version), layout, before).cells
    return {
        cell.key: texts.get(cell.key, "") for cell in cells if cell.row.changed and texts.get(cell.key) != cell.text
    }


def cells_of(
    sheet: sheets.Sheet, values: sheets.Values, layout: sheets.Layout, baseline: sheets.Values | None = None
) -> SheetCells:
    """Return the sheet's cells, filled from `values` and `layout` without a query.

    Raises BrokenLayout if the layout's stored wording cannot be filled in.
    """
    try:
        context = sheet.context(values, layout, baseline)
    except WORDING_ERRORS as error:
        if refusal := request_layouts.broken_layout_error(layout):
            raise refusal from error
        raise
    # A sheet that nests rows on paper, or has an annex, lists them flat as `cells`.
    cells = [Cell(row) for row in context.get("cells") or context["rows"]]
    heading = context["sheet"]
    return SheetCells(sheet.code, heading["form_label"], heading["title"], context.get("end", ""), cells)


def _plain(html: str) -> str:
    return unescape(strip_tags(html))
