"""受け付けの検査: what a file is, by its content and never by its name, and whether it can be kept for years."""

import re
import warnings
import zlib
from collections.abc import Callable, Collection
from contextlib import suppress
from io import BytesIO
from itertools import islice
from typing import Any, NamedTuple

from nerima_core.common import file_formats
from nerima_core.common.tables.archives import OLE, ZIP, has_too_many_parts, is_password_protected
from nerima_core.common.tables.budget import Budget, OverBudget
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.decoding import decode
from nerima_core.files.errors import (
    BrokenFile,
    EmptyFile,
    FileRefused,
    LockedFile,
    NamedOtherwise,
    TooLarge,
    TooManyPages,
    TooMuchContent,
    WrongType,
)
from nerima_core.files.kinds import MAX_PIXELS, MEDIA_TYPES, SUFFIXES, TABLES, TEXTS, FileType
from nerima_core.files.purposes import Purpose

MAX_PAGES = 2000
MAX_SCANNED = 2_000_000_000  # pixels times the passes of a progressive JPEG, which has ten or so
MAX_READS = 500_000  # of a picture: three for each of its chunks or segments
MAX_VALUES = 1_000_000  # in the objects of a PDF
_OBJECT_COST = 2  # in values
MAX_INFLATED = 4 * 1024 * 1024  # bytes of one stream in which a PDF packs its objects or their table
# Actions of a PDF that do something on their own or reach out of it.
ACTIONS = frozenset(
    {"/JavaScript", "/Launch", "/SubmitForm", "/ImportData", "/GoToE", "/GoToR", "/Rendition", "/Movie", "/RichMedia"}
)
PARTS = frozenset({"/JS", "/XFA", "/EF"})  # scripts, programmed forms, embedded files


class Examined(NamedTuple):
    """What was found: the kind, and whether it would do something when it is opened."""

    type: FileType
    is_active: bool


def examine(name: str, content: bytes, purpose: Purpose) -> Examined:
    """受け付けの検査: raises the FileRefused that fits; the content tells the kind, and `name` must not belie it."""
    if not content:
        raise EmptyFile(name)
    if len(content) > purpose.limit:
        raise TooLarge(name, len(content), purpose.limit)
    if content.startswith(ZIP) and has_too_many_parts(content):
        raise TooMuchContent(name)
    found = detect(content, purpose.types)
    if FileType.XLS in purpose.types and name.lower().endswith(".xls") and found in TABLES:
        # A table that a business system calls .xls. Kept as one, it is never shown as a page.
        return Examined(FileType.XLS, _EXAMINERS[found](name, content))
    if found is None and is_password_protected(content):
        raise LockedFile(name)
    if found is None:
        raise WrongType(name, purpose.types, file_formats.format_name(content))
    if _is_belied(name, found):
        raise _misnamed(name, content, found, purpose)
    try:
        if found is FileType.PDF and purpose.is_uploaded:
            _require_bounded(name, content)
            return Examined(found, _examine_pdf(name, content, takes_printable=purpose.is_gated))
        return Examined(found, _EXAMINERS[found](name, content))
    except OverBudget:
        raise TooMuchContent(name) from None


def _misnamed(name: str, content: bytes, found: FileType, purpose: Purpose) -> FileRefused:
    """Advise another suffix only if the file is just of the type that it passed for: a mail passes for a CSV."""
    actual = file_formats.format_name(content)
    if found in (FileType.CSV, FileType.TEXT):
        return WrongType(name, purpose.types, actual or file_formats.TEXT)
    if not actual:
        return BrokenFile(name)
    if actual != found.label:
        return WrongType(name, purpose.types, actual)
    return NamedOtherwise(name, found)


def _is_belied(name: str, found: FileType) -> bool:
    """Whether the name ends as that of another kind: a .html that passes as a table would open as a page later.

    A table may be called as any other; 「台帳R4.4.1」 has no ending.
    """
    ending = re.search(r"\.[a-z]{2,}$", name.lower())
    alike = TABLES | TEXTS if found in TABLES | TEXTS else {found}
    return ending is not None and not any(ending[0] in SUFFIXES[kind] for kind in alike)


def detect(content: bytes, among: Collection[FileType]) -> FileType | None:
    """Which of `among` the content begins as; text and CSV, which begin as anything, only when nothing else fits."""
    if FileType.DOCX in among and _is_word(content):
        return FileType.DOCX
    if FileType.ODS in among and content.startswith(b"PK") and MEDIA_TYPES[FileType.ODS].encode() in content[:200]:
        return FileType.ODS
    if FileType.XLS in among and content.startswith(OLE) and any(one in content for one in _OLD_BOOKS):
        return FileType.XLS
    if content.startswith(ZIP) and file_formats.format_name(content) not in _MAY_BE_WORKBOOK:
        return None
    for kind, begins in _SIGNATURES.items():
        if content.startswith(begins):
            return kind if kind in among else None
    plain = next((kind for kind in (FileType.CSV, FileType.TEXT) if kind in among), None)
    return plain if plain and _is_text(content) else None


_SIGNATURES: dict[FileType, bytes] = {
    FileType.PDF: b"%PDF-",
    FileType.PNG: b"\x89PNG\r\n\x1a\n",
    FileType.JPEG: b"\xff\xd8\xff",
    FileType.XLSX: ZIP,
}


# What no table holds on purpose; an end-of-file mark of old systems may stand in one.
_CONTROLS = bytes(byte for byte in range(0x20) if byte not in b"\t\r\n\x1a")
_BEGIN_NO_TEXT = [bytes([byte]) for byte in (*_CONTROLS, 0x7F)]
_FEW = 20

_MAY_BE_WORKBOOK = (file_formats.WORKBOOK, file_formats.MACRO_WORKBOOK, "")  # a damaged one has no name
_OLD_BOOKS = [name.encode("utf-16-le") for name in ("Workbook", "Book")]
_WORD_PART = re.compile(r"word/document\d*\.xml")


def _is_word(content: bytes) -> bool:
    """A Word document begins as a workbook does; the names of its parts tell them apart."""
    if not content.startswith(ZIP):
        return False
    names = file_formats.part_names(content) or set()
    return "[Content_Types].xml" in names and any(map(_WORD_PART.fullmatch, names))


def _is_text(content: bytes) -> bool:
    """Whether it can be a table in an encoding of the ward; NUL and many control characters (an .exe) say no.

    Some come in from old systems: whoever reads the table names their cells.
    """
    try:
        text = decode(content).text.encode()
    except TableError:
        return False
    controls = len(text) - len(text.translate(None, _CONTROLS))
    return text[:1] not in _BEGIN_NO_TEXT and controls <= max(_FEW, len(text) // 100)


def _require_bounded(name: str, content: bytes) -> None:
    """Raise OverBudget for a PDF whose objects unpack to too much, before they are opened without limits."""
    import pikepdf
    from pikepdf import settings

    budget = Budget(nodes=MAX_VALUES)
    usual = settings.set_qpdf_limits(flate_max_memory=MAX_INFLATED, run_length_max_memory=MAX_INFLATED)
    try:
        with pikepdf.open(BytesIO(content), attempt_recovery=False, inherit_page_attributes=False) as pdf:
            table = pdf.get_xref_table()
            budget.spend("nodes", len(table) * _OBJECT_COST)
            for number in table:  # one at a time: `pdf.objects` unpacks them all first
                _spend_values(pdf.get_object(number), budget)
            if any("memory limit" in warning for warning in pdf.get_warnings()):
                raise TooMuchContent(name)
    except pikepdf.PasswordError:
        raise LockedFile(name) from None
    except OverBudget:
        raise
    except pikepdf.PdfError, ValueError, RuntimeError:
        raise (TooMuchContent if _has_long_object_stream(content) else BrokenFile)(name) from None
    finally:
        settings.set_qpdf_limits(**usual)


def _has_long_object_stream(content: bytes) -> bool:
    """For the refusal's words alone: where its limit hides the catalog, qpdf says only that there is none."""
    for found in islice(re.finditer(rb"/(?:ObjStm|XRef)\b.{0,300}?stream\r?\n", content, re.DOTALL), 50):
        with suppress(zlib.error):
            if len(zlib.decompressobj().decompress(memoryview(content)[found.end() :], MAX_INFLATED)) == MAX_INFLATED:
                return True
    return False


def _spend_values(item: Any, budget: Budget) -> None:
    import pikepdf

    waiting = [item]
    while waiting:
        item = waiting.pop()
        item = item.stream_dict if isinstance(item, pikepdf.Stream) else item
        if isinstance(item, pikepdf.Array | pikepdf.Dictionary):
            budget.spend("nodes", len(item))
            parts = item if isinstance(item, pikepdf.Array) else (part for _, part in item.items())
            waiting += [part for part in parts if isinstance(part, pikepdf.Object) and not part.is_indirect]


def _examine_pdf(name: str, content: bytes, *, takes_printable: bool = False) -> bool:
    import pikepdf

    try:
        # No repairs: what has to be guessed today is not what was signed and scanned.
        with pikepdf.open(BytesIO(content), attempt_recovery=False) as pdf:
            if pdf.is_encrypted and not (takes_printable and pdf.allow.print_lowres):
                raise LockedFile(name)
            pages = len(pdf.pages)
            if not pages:
                raise BrokenFile(name)
            if pages > MAX_PAGES:
                raise TooManyPages(name, pages, MAX_PAGES)
            return any(acts(item) for item in (pdf.trailer, *pdf.objects))
    except pikepdf.PasswordError:
        raise LockedFile(name) from None
    except pikepdf.PdfError, ValueError, RecursionError:
        raise BrokenFile(name) from None


def acts(item: Any) -> bool:
    """Whether an object, or one that stands in it, is an action or holds a script or a file."""
    import pikepdf

    if isinstance(item, pikepdf.Array):
        return any(acts(part) for part in item if not _is_reference(part))
    if not isinstance(item, pikepdf.Dictionary | pikepdf.Stream):
        return False
    keys = set(item.keys())
    if keys & PARTS or str(item.get("/S", "")) in ACTIONS:
        return True
    return any(acts(item[key]) for key in keys if key != "/Parent" and not _is_reference(item[key]))


def _is_reference(item: Any) -> bool:
    """An object with a number of its own is among `pdf.objects` anyway."""
    import pikepdf

    return isinstance(item, pikepdf.Object) and item.is_indirect


class _MeteredFile(BytesIO):
    """Raises OverBudget after MAX_READS."""

    def __init__(self, content: bytes) -> None:
        super().__init__(content)
        self._budget = Budget(nodes=MAX_READS)

    def read(self, size: int | None = -1) -> bytes:
        self._budget.spend("nodes")
        return super().read(size)


def _is_too_costly(picture: Any, content: bytes) -> bool:
    """Transparency is copied when the picture is scaled; a JPEG of several passes is held whole while it is read."""
    starts = (b"\xff\xda\x00" + bytes([6 + 2 * colours, colours]) for colours in range(1, 5))
    passes = [content.count(start) for start in starts] if picture.format != "PNG" else [0]
    is_held = len(picture.getbands()) > 1 and (passes[0] > 0 or "progressive" in picture.info)
    pixels = picture.width * picture.height
    weight = 2 if is_held or picture.mode in ("RGBA", "LA") else 1
    return pixels * weight > MAX_PIXELS or pixels * sum(passes) > MAX_SCANNED


def _examine_picture(name: str, content: bytes) -> bool:
    from PIL import Image, ImageFile, UnidentifiedImageError

    # Printing switches it on for the whole process, and Pillow has no switch for one picture.
    lenient, ImageFile.LOAD_TRUNCATED_IMAGES = ImageFile.LOAD_TRUNCATED_IMAGES, False
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("error", Image.DecompressionBombWarning)
            with Image.open(_MeteredFile(content), formats=["PNG", "JPEG"]) as picture:
                if _is_too_costly(picture, content):
                    raise TooMuchContent(name)
                picture.draft(None, (1, 1))  # a JPEG is read to its end all the same
                picture.load()
    except OverBudget, Image.DecompressionBombError, Image.DecompressionBombWarning:
        raise TooMuchContent(name) from None
    except UnidentifiedImageError, OSError, SyntaxError, ValueError, Warning:
        raise BrokenFile(name) from None
    finally:
        ImageFile.LOAD_TRUNCATED_IMAGES = lenient
    return False


def _examine_workbook(name: str, content: bytes) -> bool:
    """A zip with a workbook in it; how large it becomes is asked by who reads it (common.tables)."""
    names = file_formats.part_names(content)
    if names is None:
        raise BrokenFile(name)
    if not {"[Content_Types].xml", "xl/workbook.xml"} <= names:
        raise WrongType(name, [FileType.XLSX])
    return False


def _examine_text(name: str, content: bytes) -> bool:
    return False


_EXAMINERS: dict[FileType, Callable[[str, bytes], bool]] = {
    FileType.PDF: _examine_pdf,
    FileType.PNG: _examine_picture,
    FileType.JPEG: _examine_picture,
    FileType.XLSX: _examine_workbook,
    FileType.CSV: _examine_text,
    FileType.TEXT: _examine_text,
    FileType.DOCX: _examine_text,  # `detect` has opened it
    FileType.XLS: _examine_text,
    FileType.ODS: _examine_text,
}
