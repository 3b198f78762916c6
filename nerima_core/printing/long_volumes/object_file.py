"""Writes a PDF file object by object (ISO 32000-1, 7.5)."""

import struct
import zlib
from decimal import Decimal
from hashlib import sha256
from typing import IO

import pikepdf

_OBJECTS_PER_STREAM = 500
_ENTRY = struct.Struct(">BQH")  # one entry of the cross-reference stream
_FREE, _AT_OFFSET, _IN_STREAM = range(3)


class ObjectFile:
    """A PDF file that is written incrementally, object by object.

    An object's number is reserved first, so that others can refer to it before it is written.
    """

    def __init__(self, file: IO[bytes]) -> None:
        self._file = file
        self._entries = bytearray(_ENTRY.pack(_FREE, 0, 0xFFFF))
        self._waiting: dict[int, bytes] = {}
        self._digest = sha256()
        file.write(b"%PDF-1.7\n%\xe2\xe3\xcf\xd3\n")

    def reserve(self) -> int:
        self._entries += bytes(_ENTRY.size)
        return len(self._entries) // _ENTRY.size - 1

    def add(self, number: int, syntax: bytes) -> None:
        self._waiting[number] = syntax + b"\n"
        if len(self._waiting) == _OBJECTS_PER_STREAM:
            self._flush()

    def add_stream(self, number: int, keys: bytes, data: bytes) -> None:
        self._locate(number, _AT_OFFSET, self._file.tell())
        self._digest.update(data)
        self._file.write(b"%d 0 obj\n<<%b /Length %d>>\nstream\n" % (number, keys, len(data)))
        self._file.write(data + b"\nendstream\nendobj\n")

    def add_compressed(self, number: int, keys: bytes, data: bytes) -> None:
        self.add_stream(number, keys + b" /Filter /FlateDecode", zlib.compress(data))

    def finish(self, *, catalog: int, info: int) -> None:
        self._flush()
        number = self.reserve()
        offset = self._file.tell()
        self._locate(number, _AT_OFFSET, offset)
        identifier = self._digest.hexdigest()[:32]
        keys = f"/Type /XRef /W [1 8 2] /Size {number + 1} /Root {catalog} 0 R /Info {info} 0 R"
        self.add_compressed(number, f"{keys} /ID [<{identifier}> <{identifier}>]".encode(), bytes(self._entries))
        self._file.write(b"startxref\n%d\n%%%%EOF\n" % offset)

    def _flush(self) -> None:
        if not self._waiting:
            return
        stream = self.reserve()
        header = b""
        offset = 0
        for index, (number, syntax) in enumerate(self._waiting.items()):
            self._locate(number, _IN_STREAM, stream, index)
            header += b"%d %d " % (number, offset)
            offset += len(syntax)
        keys = b"/Type /ObjStm /N %d /First %d" % (len(self._waiting), len(header))
        self.add_compressed(stream, keys, b"".join([header, *self._waiting.values()]))
        self._waiting.clear()

    def _locate(self, number: int, kind: int, place: int, index: int = 0) -> None:
        _ENTRY.pack_into(self._entries, number * _ENTRY.size, kind, place, index)


class Copier:
    """Copies PDF objects from `source` to an ObjectFile, with everything that they refer to.

    The objects are not read until `write` is called.
    """

    def __init__(self, source: pikepdf.Pdf, target: ObjectFile) -> None:
        self.source = source
        self._target = target
        self._numbers: dict[tuple[int, int], int] = {}
        self._waiting: list[pikepdf.Object] = []

    def reference(self, number: int) -> pikepdf.Object:
        """Return a placeholder object in `source` that is written as a reference to object `number` of
        the output file.
        """
        placeholder = self.source.make_indirect(pikepdf.Dictionary())
        self._numbers[placeholder.objgen] = number
        return placeholder

    def include(self, value: pikepdf.Object, reserved: int | None = None) -> int:
        """Queue `value` for copying, and return the object number that it will have in the output file."""
        if not value.is_indirect:
            value = self.source.make_indirect(value)
        if value.objgen not in self._numbers:
            self._numbers[value.objgen] = reserved or self._target.reserve()
            self._waiting.append(value)
        return self._numbers[value.objgen]

    def write(self) -> None:
        while self._waiting:
            value = self._waiting.pop()
            number = self._numbers[value.objgen]
            if isinstance(value, pikepdf.Stream):
                keys = self._pairs(value.stream_dict, without="/Length")
                self._target.add_stream(number, keys, value.read_raw_bytes())
            else:
                self._target.add(number, self._body(value))

    def _syntax(self, value: object) -> bytes:
        if value is None:
            return b"null"
        if isinstance(value, Decimal):
            return f"{value:f}".encode()
        if not isinstance(value, pikepdf.Object):  # an integer or a boolean
            return str(value).lower().encode()
        if value.is_indirect:
            return b"%d 0 R" % self.include(value)
        return self._body(value)

    def _body(self, value: pikepdf.Object) -> bytes:
        if isinstance(value, pikepdf.Dictionary):
            return b"<<%b>>" % self._pairs(value)
        if isinstance(value, pikepdf.Array):
            return b"[%b]" % b" ".join(map(self._syntax, value.as_list()))
        return value.unparse(resolved=True)

    def _pairs(self, dictionary: pikepdf.Object, without: str = "") -> bytes:
        pairs = [(key, value) for key, value in dictionary.items() if key != without]
        return b" ".join(pikepdf.Name(key).unparse() + b" " + self._syntax(value) for key, value in pairs)
