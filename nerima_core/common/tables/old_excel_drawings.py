"""Reads the floating objects on .xls worksheets, of which xlrd provides only the notes ([MS-XLS] 2.4.181, 2.4.329)."""

from collections.abc import Iterator
from dataclasses import dataclass
from struct import unpack_from

from nerima_core.common.tables.budget import Budget
from nerima_core.common.tables.controls import UNREAD, Control
from nerima_core.common.tables.sheets import NonCellContent, NonCellKind

_BOF, _EOF, _SHEET, _GROUP, _DRAWING, _OBJECT, _TEXT, _MORE = 0x809, 0x0A, 0x85, 0xEB, 0xEC, 0x5D, 0x1B6, 0x3C
_ANCHOR = b"\x10\xf0\x12\x00\x00\x00"  # the type and length of an OfficeArtClientAnchorSheet
_STATE = 0x12  # FtCblsData
_BOXES, _SHAPES, _LISTS = (0x0B, 0x0C), (0x02, 0x03, 0x06, 0x08, 0x09, 0x0E, 0x1E), (0x0D, 0x12)
# anchor units per cell, and the approximate height of a row of several checkboxes
_ACROSS, _DOWN, _ROW_PIXELS = 1024, 256, 40


@dataclass
class _Object:
    kind: int
    anchor: tuple[int, ...]
    is_ticked: bool
    text: str = ""


def starts(stream: bytes, budget: Budget) -> list[int]:
    """Return the stream offset of each worksheet, or `[]` if the workbook contains no drawings."""
    found = [(code, data) for code, data in _records(stream, 0, budget) if code in (_SHEET, _GROUP)]
    sheets = [unpack_from("<I", data)[0] for code, data in found if code == _SHEET and not data[5]]
    return sheets if any(code == _GROUP for code, _ in found) else []


def read(stream: bytes, start: int, budget: Budget) -> tuple[list[Control], list[NonCellContent]]:
    """Return the form controls and other floating content of the worksheet that begins at the offset `start`."""
    controls, asides = [], []
    for one in _objects(stream, start, budget):
        left, x, top, y, right, _, bottom, below = one.anchor
        row = int(top + y / _DOWN + bottom + below / _DOWN - 0.01) // 2
        if right > left and x > _ACROSS * 0.9:
            left, x = left + 1, 0
        if one.kind in _BOXES:
            controls.append(Control(row + 1, left, one.is_ticked, one.text, x, (row == top) * y * _ROW_PIXELS / _DOWN))
        elif one.kind in _SHAPES and one.text.strip():
            asides.append(NonCellContent(NonCellKind.TEXT_BOX, one.text, top + 1, left))
        elif one.kind in (*_SHAPES, *_LISTS):
            asides.append(
                NonCellContent(NonCellKind.PICTURE, UNREAD if one.kind in _LISTS else "（図）", row + 1, left)
            )
    return controls, asides


def _records(stream: bytes, at: int, budget: Budget) -> Iterator[tuple[int, bytes]]:
    """Yield `(record type, data)` for the BIFF substream at the offset `at`, skipping any embedded chart's records."""
    depth = 0
    while at + 4 <= len(stream):
        budget.spend("nodes")
        code, size = unpack_from("<HH", stream, at)
        depth += (code == _BOF) - (code == _EOF)
        if depth < 1:
            return
        if depth == 1:
            yield code, stream[at + 4 : at + 4 + size]
        at += 4 + size


def _objects(stream: bytes, start: int, budget: Budget) -> list[_Object]:
    found: list[_Object] = []
    anchor, letters = (0,) * 8, 0  # a shape within a group has the group's anchor
    for code, data in _records(stream, start, budget):
        if code == _MORE and letters > 0:
            words = data[1:].decode("utf-16-le" if data[0] else "latin-1", "replace")
            found[-1].text += words
            letters -= (len(data) - 1) // (2 if data[0] else 1)
        elif code in (_DRAWING, _MORE) and 0 <= (at := data.rfind(_ANCHOR)) <= len(data) - 24:
            anchor = unpack_from("<8H", data, at + 8)
        elif code == _OBJECT and len(data) > 6:
            budget.spend("elements")
            kind = unpack_from("<H", data, 4)[0]
            found.append(_Object(kind, anchor, kind in _BOXES and _is_ticked(data)))
        elif code == _TEXT and found:
            letters = unpack_from("<H", data, 10)[0]
    return found


def _is_ticked(data: bytes) -> bool:
    at = 0
    while at + 6 <= len(data):
        kind, size, state = unpack_from("<3H", data, at)
        if kind == _STATE:
            return bool(state == 1)
        at += 4 + size
    return False
