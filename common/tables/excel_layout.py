"""Merged ranges and hidden rows of an .xlsx, which openpyxl gives only when it holds every cell in memory."""

import io
import posixpath
import re
import zipfile
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import IO

from defusedxml.ElementTree import fromstring
from openpyxl.utils import range_boundaries

from common.tables import limits
from common.tables.sheets import Merge

_TAG = re.compile(rb"<(?:\w+:)?(row|mergeCell)\s([^>]*)>")
_ATTRIBUTE = re.compile(rb"""\b(r|hidden|ref)=["']([^"']*)""")
_CHUNK = 256 * 1024


@dataclass
class SheetLayout:
    """Of one sheet."""

    merges: list[Merge] = field(default_factory=list)
    hidden_rows: set[int] = field(default_factory=set)


def read(content: bytes) -> dict[str, SheetLayout]:
    """By the sheet's name. TableError for too many sheets, before any of them is read."""
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        targets = {one.get("Id"): one.get("Target") for one in fromstring(archive.read("xl/_rels/workbook.xml.rels"))}
        sheets = fromstring(archive.read("xl/workbook.xml")).findall("{*}sheets/{*}sheet")
        limits.check_sheets(len(sheets))
        found = {}
        for sheet in sheets:
            key = next(value for name, value in sheet.attrib.items() if name.endswith("}id"))
            with archive.open(posixpath.normpath(posixpath.join("xl", targets[key])).lstrip("/")) as stream:
                found[sheet.get("name")] = _layout(stream)
        return found


def _layout(stream: IO[bytes]) -> SheetLayout:
    layout, number = SheetLayout(), 0
    for tag in _tags(stream):
        attributes = dict(_ATTRIBUTE.findall(tag[2]))
        if tag[1] == b"row":
            number = int(attributes.get(b"r", number + 1))
            if attributes.get(b"hidden") in (b"1", b"true"):
                layout.hidden_rows.add(number)
        elif len(layout.merges) <= limits.MAX_MERGED:
            left, top, right, bottom = range_boundaries(attributes[b"ref"].decode())
            if left and top and right and bottom:
                layout.merges.append(Merge(top, left - 1, bottom, right - 1))
    return layout


def _tags(stream: IO[bytes]) -> Iterator[re.Match[bytes]]:
    rest = b""
    while piece := stream.read(_CHUNK):
        whole, bracket, tail = (rest + piece).rpartition(b">")
        yield from _TAG.finditer(whole + bracket)
        rest = tail[-_CHUNK:]
