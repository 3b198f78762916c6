"""The view settings that put a workbook's cells out of reach."""

from collections.abc import Callable, Iterator
from xml.etree.ElementTree import Element

from openpyxl.utils import coordinate_to_tuple

from nerima_core.common.tables.limits import LAST_COLUMN, LAST_ROW

_OFF = ("0", "false")
# What a large screen shows of a sheet at 100 %.
_WINDOW_HEIGHT = 600  # points
_WINDOW_WIDTH = 250  # digits
Frozen = tuple[range, float]  # the rows or columns of a frozen pane, and the zoom


def hides_controls(workbook: Element) -> bool:
    """Return whether the workbook hides its window, a scroll bar, or the tabs that lead to its other sheets."""
    has_other_sheets = len(workbook.findall("{*}sheets/*")) > 1
    for view in workbook.iterfind("{*}bookViews/*"):
        has_no_tabs = view.get("showSheetTabs") in _OFF or view.get("tabRatio") == "0"
        has_no_bar = view.get("showHorizontalScroll") in _OFF or view.get("showVerticalScroll") in _OFF
        if view.get("visibility", "visible") != "visible" or has_no_bar or (has_no_tabs and has_other_sheets):
            return True
    return False


class SheetViews:
    """Finds the rows and columns that a worksheet's frozen panes make unreachable.

    Nobody can scroll to what lies before a frozen pane, or past a pane that fills the window.
    """

    def __init__(self) -> None:
        self._rows: list[Frozen] = []
        self._columns: list[Frozen] = []

    def note(self, views: Element) -> None:
        """Record the frozen panes of a worksheet's `sheetViews` element."""
        for view in views:
            top, left = coordinate_to_tuple(view.get("topLeftCell", "A1"))
            zoom = (int(view.get("zoomScale", 0)) or 100) / 100
            for pane in view.iterfind("{*}pane"):
                if pane.get("state") in ("frozen", "frozenSplit"):
                    self._rows.append((range(top, top + int(float(pane.get("ySplit", 0)))), zoom))
                    self._columns.append((range(left, left + int(float(pane.get("xSplit", 0)))), zoom))

    def lost_rows(self, height: Callable[[int], float]) -> list[range]:
        return list(_lost(self._rows, height, _WINDOW_HEIGHT, LAST_ROW))

    def lost_columns(self, width: Callable[[int], float]) -> list[range]:
        return list(_lost(self._columns, width, _WINDOW_WIDTH, LAST_COLUMN))


def _lost(panes: list[Frozen], size: Callable[[int], float], window: float, last: int) -> Iterator[range]:
    for frozen, zoom in panes:
        if frozen:
            yield range(1, frozen.start)
        filled = 0.0
        for number in frozen[:last]:
            filled += zoom * size(number)
            if filled > window:
                yield range(number + 1, last + 1)
                break
