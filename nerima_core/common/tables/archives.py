"""Reads the XML parts of an .xlsx, .docx or .ods within a resource budget.

Unused parts, such as images, stay packed.
"""

import codecs
import io
import posixpath
import re
import zipfile
import zlib
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from itertools import chain, groupby
from typing import Any

from nerima_core.common.tables import limits
from nerima_core.common.tables.budget import Budget, OverBudget, too_large
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.decoding import decode_leniently

ZIP = b"PK\x03\x04"
OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
_TOO_MUCH_HELD = too_large(f"1つの行や表の内部の要素は{limits.MAX_HELD:,}個")
NO_WORKBOOK = "Excelファイルとして開けません。壊れているか、別の種類のファイルです。"
_LOCKED = "EncryptedPackage".encode("utf-16-le")
_DOCTYPE = b"<!DOCTYPE"
# Strict Open XML has the same elements under other namespaces.
_STRICT = re.compile(rb"""(xmlns(?::\w+)?=["'])http://purl\.oclc\.org/ooxml/(\w+)/""")
_TRANSITIONAL = rb"\1http://schemas.openxmlformats.org/\2/2006/"
_CHUNK = 256 * 1024
_NODE_BYTES = 64  # this much text takes no more memory than one node
# Disable entities and ignore the declared encoding, because either could hide a "<" from the node count.
_PARSER = {"encoding": "utf-8", "resolve_entities": False, "remove_comments": True, "remove_pis": True}


def is_password_protected(content: bytes) -> bool:
    """Return whether the content is a password-protected Office file: an OLE container with an
    EncryptedPackage stream.
    """
    return content.startswith(OLE) and _LOCKED in content


def reject_password_protected(content: bytes) -> None:
    """Raise TableError if the content is a password-protected Office file."""
    if is_password_protected(content):
        raise TableError("パスワードで保護されたExcelファイルです。パスワードを外して保存し直してください。")


def has_too_many_parts(content: bytes) -> bool:
    """Return whether a ZIP has more than MAX_ENTRIES entries, without opening it, which would build an
    object for each.
    """
    return content.count(b"PK\x01\x02") > limits.MAX_ENTRIES


class Package:
    """An open Office ZIP archive whose XML parts are read within a budget.

    Its methods raise OverBudget, KeyError for a missing part, SyntaxError for invalid XML, TableError if the parts
    expand too much, and BadZipFile for an unsupported compression method.
    """

    def __init__(self, archive: zipfile.ZipFile, packed: int, budget: Budget, cost: int) -> None:
        self._archive, self._packed, self._budget, self._cost = archive, packed, budget, cost
        self._unpacked = 0
        self.names = archive.namelist()

    def tree(self, part: str) -> Any:
        """Parse a whole XML part into memory and return its root element."""
        from lxml import etree

        parser = etree.XMLParser(**_PARSER)
        for piece in self._whole(part):
            parser.feed(piece)
        return parser.close()

    def text(self, part: str) -> str:
        """Return a whole part as decoded text. It need not be valid XML."""
        return decode_leniently(b"".join(self._whole(part)))

    def elements(self, part: str, *tags: str, without: Sequence[re.Pattern[bytes]] = ()) -> Iterator[Any]:
        """Stream the outermost elements with the given `tags` from an XML part.

        Each element has its ancestors, and is valid only until the next is requested. Bytes that match `without` are
        dropped before parsing, and count only toward the unpacked size.
        """
        from lxml import etree

        pieces, held = self._counted(part, without), 0
        parser = etree.XMLPullParser(tag=tags, **_PARSER)
        while pieces:
            piece, weight = pieces.popleft()
            held += weight
            if held > limits.MAX_HELD:
                raise OverBudget(_TOO_MUCH_HELD)
            parser.feed(piece)
            if not pieces:
                parser.close()
            found = list(_outermost((one for _, one in parser.read_events()), tags))
            self._budget.spend("elements", len(found))
            yield from found
            if found:
                last, held = found[-1], weight
                found.clear()
                _drop_through(last)

    def related(self, part: str) -> dict[str, tuple[str, str]]:
        """Return the relationships of `part` as `{id: (last segment of the type, target part)}`. ""
        means the package.
        """
        folder, name = posixpath.split(part)
        relations = posixpath.join(folder, "_rels", f"{name}.rels")
        return {
            one.get("Id"): (
                one.get("Type", "").rpartition("/")[2],
                posixpath.normpath(posixpath.join(folder, one.get("Target", ""))).lstrip("/"),
            )
            for one in (self.elements(relations, "{*}Relationship") if relations in self.names else ())
        }

    def _whole(self, part: str) -> list[bytes]:
        pieces = self._counted(part, ())
        if sum(weight for _, weight in pieces) > limits.MAX_HELD:
            raise OverBudget(_TOO_MUCH_HELD)
        return [piece for piece, _ in pieces]

    def _counted(self, part: str, without: Sequence[re.Pattern[bytes]]) -> deque[tuple[bytes, int]]:
        """Unpack a part into `(chunk, memory weight)` pairs, charging its XML nodes to the budget.

        Everything is charged before any parsing, so that an oversized file is rejected quickly.
        """
        pieces: deque[tuple[bytes, int]] = deque()
        tail = b""
        for piece in self.unpack(part):
            if _DOCTYPE in tail + piece:
                raise SyntaxError(part)
            tail = piece[-len(_DOCTYPE) :]
            piece = _STRICT.sub(_TRANSITIONAL, piece)
            for pattern in without:
                piece = pattern.sub(b"", piece)
            nodes = piece.count(b"<") - piece.count(b"</") + piece.count(b"=")
            self._budget.spend("nodes", nodes * self._cost)
            pieces.append((piece, nodes + len(piece) // _NODE_BYTES))
        if not pieces:
            raise SyntaxError(part)
        return pieces

    def unpack(self, part: str) -> Iterator[bytes]:
        """Yield a part's bytes in chunks, converting UTF-16 to UTF-8, and charge its declared size to the budget.

        zipfile never returns more than the declared size.
        """
        entry = self._archive.getinfo(part)
        if entry.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
            raise zipfile.BadZipFile(part)  # other compression methods expand a chunk without a size limit
        self._budget.spend("unpacked", entry.file_size)
        self._unpacked += entry.file_size
        if self._unpacked > max(limits.RATIO_COUNTS_FROM, self._packed * limits.MAX_RATIO):
            raise TableError(too_large(f"展開後はファイルの{limits.MAX_RATIO}倍"))
        with self._archive.open(entry) as stream:
            first = stream.read(_CHUNK)
            pieces = chain([first], iter(lambda: stream.read(_CHUNK), b""))
            if first.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
                yield from (text.encode() for text in codecs.iterdecode(pieces, "utf-16"))
            else:
                yield from pieces


def ancestor(element: Any, tag: str) -> Any:
    """Return the element's nearest ancestor with this tag, or None."""
    return next(element.iterancestors(tag), None)


def _outermost(elements: Iterable[Any], tags: Sequence[str]) -> Iterator[Any]:
    for parent, siblings in groupby(elements, lambda one: one.getparent()):
        if parent is not None and parent.tag not in tags and next(parent.iterancestors(*tags), None) is None:
            yield from siblings


def _drop_through(element: Any) -> None:
    """Free the memory of the XML element and of every element that ended before it."""
    element.clear(keep_tail=True)
    while (parent := element.getparent()) is not None:
        del parent[: parent.index(element)]
        element = parent


@contextmanager
def opened(content: bytes, part: str, broken: str, budget: Budget, *, cost: int = 1) -> Iterator[Package]:
    """Open `content` as an Office archive and yield its Package.

    Raises TableError with the message `broken` if the archive is damaged or lacks `part`. `cost` is how much each XML
    node is charged to the budget.
    """
    if has_too_many_parts(content):
        raise TableError(too_large(f"内部の部品は{limits.MAX_ENTRIES:,}個"))
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            if part not in archive.namelist():
                raise TableError(broken)
            yield Package(archive, len(content), budget, cost)
    except (zipfile.BadZipFile, zlib.error, EOFError, RuntimeError, OSError) as error:
        raise TableError(broken) from error
