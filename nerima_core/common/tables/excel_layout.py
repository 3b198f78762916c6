"""The worksheets of an .xlsx, with their merged ranges and hidden rows and columns."""

from dataclasses import dataclass, field
from typing import Any, NamedTuple

from openpyxl.utils import range_boundaries

from nerima_core.common.tables import archives, limits
from nerima_core.common.tables.budget import Budget
from nerima_core.common.tables.sheets import Merge

WORKBOOK = "xl/workbook.xml"
MAIN = "{http://schemas.openxmlformats.org/spreadsheetml/2006/main}"
ROW, MERGE, COLUMN = f"{MAIN}row", f"{MAIN}mergeCell", f"{MAIN}col"
ON = ("1", "true")
_PIXELS_A_LETTER = 7
_ID = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}id"


class Worksheet(NamedTuple):
    """A worksheet of an .xlsx. `part` is the path of the archive part that contains its cells."""

    name: str
    part: str
    is_hidden: bool


class Workbook:
    """The worksheets and settings listed in xl/workbook.xml. `parts` maps a relationship type to its archive part.

    Raises TableError if there are too many sheets, before any of them is read.
    """

    def __init__(self, package: archives.Package) -> None:
        related = package.related(WORKBOOK)
        self.parts = dict(related.values())
        self.sheets: list[Worksheet] = []
        self.counts_from_1904 = False
        for one in package.elements(WORKBOOK, f"{MAIN}workbookPr", f"{MAIN}sheet"):
            if one.tag == f"{MAIN}workbookPr":
                self.counts_from_1904 = one.get("date1904") in ON
                continue
            kind, part = related[one.get(_ID)]
            if kind != "chartsheet":
                self.sheets.append(Worksheet(one.attrib["name"], part, one.get("state", "visible") != "visible"))
                limits.check_sheets(len(self.sheets))
        if not self.sheets:
            raise ValueError(WORKBOOK)


@dataclass
class SheetLayout:
    """A worksheet's merged ranges, hidden rows and column widths. `last_row` is the number of the last row recorded."""

    merges: list[Merge] = field(default_factory=list)
    hidden_rows: set[int] = field(default_factory=set)
    last_row: int = 0
    widths: dict[int, float] = field(default_factory=dict)  # in pixels; 0 for a hidden column

    def note(self, element: Any, budget: Budget) -> None:
        """Record the layout information of a ROW, MERGE or COLUMN element. Call this in file order."""
        if element.tag == ROW:
            self.last_row = int(float(element.get("r", self.last_row + 1)))
            if element.get("hidden") in ON or element.get("ht") == "0":
                self.hidden_rows.add(self.last_row)
            return
        if element.tag == COLUMN:
            width = 0 if element.get("hidden") in ON else float(element.get("width", 9)) * _PIXELS_A_LETTER
            columns = range(max(int(element.get("min")), 1) - 1, min(int(element.get("max")), limits.MAX_COLUMNS))
            self.widths |= dict.fromkeys(columns, width)
            return
        budget.spend("ranges")
        left, top, right, bottom = range_boundaries(element.attrib["ref"])
        if left and top and right and bottom:
            self.merges.append(Merge(top, left - 1, bottom, right - 1))
