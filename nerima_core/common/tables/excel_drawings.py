"""Reads the floating objects on an .xlsx worksheet: form controls, text boxes, shapes and notes."""

import html
import re
from collections.abc import Iterator, Mapping
from typing import Any

from openpyxl.utils import coordinate_to_tuple

from nerima_core.common.tables import archives
from nerima_core.common.tables.controls import UNREAD, Control
from nerima_core.common.tables.excel_layout import MAIN, ON
from nerima_core.common.tables.sheets import NonCellContent, NonCellKind

_XDR = "{http://schemas.openxmlformats.org/drawingml/2006/spreadsheetDrawing}"
_A = "{http://schemas.openxmlformats.org/drawingml/2006/main}"
_ANCHORS = tuple(f"{_XDR}{kind}Anchor" for kind in ("twoCell", "oneCell", "absolute"))
_BOXES, _UNREAD = ("Checkbox", "Radio"), ("Drop", "List", "Edit", "Pict")  # Pict: also ActiveX
_PIXELS = {"pt": 4 / 3, "px": 1, "in": 96, "cm": 37.8, "mm": 3.78}
_HEIGHT, _WIDTH, _EDGE = 20, 64, 10  # pixels: default control height, default column width, allowed overhang


def read(
    package: archives.Package, sheet: str, widths: Mapping[int, float]
) -> tuple[list[Control], list[NonCellContent]]:
    """Return the form controls and other floating content of the worksheet in the part `sheet`.

    Hidden controls and shapes are left out. `widths` are the worksheet's column widths in pixels.
    """
    controls: list[Control] = []
    asides: list[NonCellContent] = []
    parts = [(kind, part) for kind, part in package.related(sheet).values() if part in package.names]
    for kind, part in sorted(parts, reverse=True):  # VML controls first, because the drawing part duplicates them
        if kind == "vmlDrawing":
            found = list(_controls(package.text(part), widths))
            controls += [one for one in found if isinstance(one, Control)]
            asides += [one for one in found if isinstance(one, NonCellContent)]
        elif kind == "drawing":
            captions = {"".join(one.caption.split()) for one in controls}
            asides += [one for anchor in package.elements(part, *_ANCHORS) for one in _shapes(anchor, captions)]
        elif kind == "comments":
            for note in package.elements(part, f"{MAIN}comment"):
                row, column = coordinate_to_tuple(note.get("ref").partition(":")[0])
                texts = (one.text or "" for one in note.iter(f"{MAIN}t") if one.getparent().tag != f"{MAIN}rPh")
                asides.append(NonCellContent(NonCellKind.NOTE, "".join(texts), row, column - 1))
    return controls, asides


def _controls(vml: str, widths: Mapping[int, float]) -> Iterator[Control | NonCellContent]:
    """Yield the visible checkboxes and radio buttons of a VML drawing, and its labels and unread controls.

    It uses regular expressions, because Excel's VML is not well-formed XML.
    """
    for shape in re.split(r"<(?:\w+:)?shape\s", vml)[1:]:
        kind, anchor = re.search(r"ObjectType=.(\w+)", shape), re.findall(r"\d{1,7}", _inner(shape, "Anchor"))
        if not kind or len(anchor) != 8 or re.search(r"visibility:\s*hidden", shape.partition(">")[0]):
            continue
        left, x, top, y, right, _, bottom, below = map(int, anchor)
        if right > left and x > widths.get(left, _WIDTH) - _EDGE:
            left, x = left + 1, 0
        # A checkbox often overlaps the adjacent rows, so assign it to the row that contains its center.
        size = re.search(r"[;'\"\s]height:\s*(\d+(?:\.\d+)?)(pt|px|in|cm|mm)", shape)
        height = float(size[1]) * _PIXELS[size[2]] if size else _HEIGHT
        row = top + (below > height / 2) if bottom == top + 1 else (top + bottom - (bottom > top and not y)) // 2
        caption = html.unescape(re.sub(r"<[^<>]*>|\s*\n\s*", "", _inner(shape, "textbox")))
        if kind[1] in _BOXES:
            link = re.fullmatch(r"\$?([A-Z]{1,3})\$?(\d{1,7})", _inner(shape, "FmlaLink"))
            at = coordinate_to_tuple(link[1] + link[2]) if link else None
            is_ticked = _inner(shape, "Checked") == "1"
            yield Control(row + 1, left, is_ticked, caption, x, y * (row == top), at and (at[0], at[1] - 1))
        elif kind[1] in _UNREAD:
            yield NonCellContent(NonCellKind.PICTURE, UNREAD, row + 1, left)
        elif kind[1] == "Label":
            yield NonCellContent(NonCellKind.TEXT_BOX, caption, row + 1, left)


def _inner(shape: str, tag: str) -> str:
    start = re.search(rf"<(\w+:|){tag}(?:\s[^<>]*)?>", shape)
    return shape[start.end() :].partition(f"</{start[1]}{tag}")[0].strip() if start else ""


def _shapes(anchor: Any, captions: set[str]) -> Iterator[NonCellContent]:
    row, column = (int(anchor.findtext(f"{_XDR}from/{_XDR}{name}") or 0) for name in ("row", "col"))
    is_control = anchor.getparent().tag.endswith("}Choice")
    for shape in anchor.iter(f"{_XDR}sp", f"{_XDR}pic"):
        text = "\n".join("".join(run.text or "" for run in line.iter(f"{_A}t")) for line in shape.iter(f"{_A}p"))
        is_hidden = any(one.get("hidden") in ON for one in shape.iter(f"{_XDR}cNvPr"))
        if not is_hidden and not (is_control and "".join(text.split()) in captions):
            kind = NonCellKind.TEXT_BOX if text.strip() else NonCellKind.PICTURE
            yield NonCellContent(kind, text.strip() or "（図）", row + 1, column)
