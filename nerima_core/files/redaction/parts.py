"""ページの外にあるもの: layers, metadata, attachments, scripts, values of forms, earlier revisions, private data."""

import re
from collections.abc import Iterator
from typing import Any

import pikepdf
from defusedxml.ElementTree import ParseError, fromstring

from nerima_core.files.examining import acts
from nerima_core.files.redaction.findings import Finding, Hidden
from nerima_core.files.redaction.objects import dictionaries
from nerima_core.files.redaction.telling import folded, is_read

# What names people and matters; who made the file, with what and when, does not.
_UNTOLD = frozenset({"/Producer", "/Creator", "/CreationDate", "/ModDate", "/Trapped"})
_UNTOLD_XMP = frozenset(
    {
        "amd", "conformance", "CreateDate", "CreatorTool", "date", "DocumentID", "format", "InstanceID", "language",
        "MetadataDate", "ModifyDate", "OriginalDocumentID", "part", "PDFVersion", "Producer", "RenditionClass", "rev",
        "schemas", "Trapped", "type", "VersionID",
    }
)  # fmt: skip
_PLACEHOLDERS = frozenset({"untitled", "anonymous", "unspecified"})  # of Ghostscript and ReportLab
_PADDING = 16  # bytes
# Word ends a file with a second cross-reference section that changes nothing.
_EMPTY_SECTION = re.compile(
    rb"%%EOF\s*xref\s+(?:0\s+0\s+|0\s+1\s+0{10} 65535 f\s+)?trailer\s*<<[^%]{0,500}?>>\s*startxref"
)
_OBJECT = re.compile(rb"endobj\s+(\d{1,9}) (\d{1,5}) obj\s*<<(?![^>]{0,300}/XRef)")
_RDF = "{http://www.w3.org/1999/02/22-rdf-syntax-ns#}"
_XMP_PREFIXES = {"purl.org/dc": "dc:", "ns.adobe.com/pdf/": "pdf:", "/xap/1.0/mm/": "xmpMM:"}


def in_document(pdf: pikepdf.Pdf, content: bytes, shown: str, publisher: str = "") -> Iterator[Finding]:
    """What the document holds beside its pages, on which everybody reads `shown`; `publisher` may be its author."""
    root = pdf.Root
    if "/OCProperties" in root:
        yield Finding(Hidden.LAYER, "表示を切り替えるレイヤーがあります。非表示のレイヤーに文字が残ります")
    if names := _metadata(pdf, folded(shown), publisher):
        yield Finding(Hidden.METADATA, f"文書の情報が残っています（{'、'.join(names)}）")
    if len(pdf.attachments):
        yield Finding(Hidden.ATTACHMENT, f"添付ファイルがあります（{len(pdf.attachments)}件）")
    if any(acts(item) for item in (pdf.trailer, *pdf.objects) if not _holds_files(item)):
        yield Finding(Hidden.SCRIPT, "スクリプト、または外部を呼び出す動作があります")
    if values := _form_values(root):
        yield Finding(Hidden.FORM, f"入力欄の値が残っています（{values}件）")
    if _revisions(pdf, content) > 1:
        yield Finding(Hidden.REVISION, "変更の前の版がファイルに残っています。別名で新しく保存し直してください")
    elif _has_unlisted_object(pdf, content):
        yield Finding(Hidden.UNDRAWN, "削除したデータがファイルに残っています。別名で新しく保存し直してください")
    if len(content.rpartition(b"%%EOF")[2].strip(b"\0\t\r\n\x1a ")) > _PADDING:
        yield Finding(Hidden.UNDRAWN, "PDFの末尾の後ろに、別のデータが付いています")
    if any("/PieceInfo" in item for item in dictionaries(pdf)):
        yield Finding(Hidden.PRIVATE, "作成したソフトウェアの編集用のデータが残っています")


def _metadata(pdf: pikepdf.Pdf, read: str, publisher: str) -> list[str]:
    """The names of what tells of people or matters."""
    info = pdf.trailer.get("/Info", {})
    told = [(name, str(value)) for name, value in info.items() if name not in _UNTOLD and str(value).strip()]
    for item in pdf.objects:  # pages and images have their own
        if isinstance(item, pikepdf.Stream) and item.get("/Type") == "/Metadata":
            told += xmp_properties(item.read_bytes())
    told = [(name, value) for name, value in told if value.strip(" \n'()").lower() not in _PLACEHOLDERS]
    told = [one for one in told if one not in {("/Author", publisher), ("dc:creator", publisher)}]
    return sorted({name.removeprefix("/") for name, value in told if not _is_harmless_title(name, value, read)})


def _is_harmless_title(name: str, value: str, read: str) -> bool:
    """A browser writes the page's title, or its address where it has none."""
    return name in ("/Title", "dc:title") and (value.strip() == "about:blank" or is_read(value, read))


def xmp_properties(packet: bytes) -> Iterator[tuple[str, str]]:
    """Name and value of those that have a value and are not known to be harmless."""
    try:
        roots = list(fromstring(packet.strip()).iter(f"{_RDF}RDF"))
    except ParseError, ValueError:
        roots = []
    if packet.strip() and not roots:
        yield "XMP", ""
    for description in (one for root in roots for one in root):
        values = {one.tag: "".join(one.itertext()) + _attributes(one) for one in description} | description.attrib
        for name, value in values.items():
            space, _, local = name.rpartition("}")
            if value.strip() and local not in _UNTOLD_XMP and not name.startswith(_RDF):
                yield next((prefix for part, prefix in _XMP_PREFIXES.items() if part in space), "XMP:") + local, value


def _attributes(element: Any) -> str:
    """The values that XMP's short form keeps in attributes."""
    return "".join(value for one in element.iter() for name, value in one.attrib.items() if "w3.org" not in name)


def _holds_files(item: object) -> bool:
    """Embedded files are told as such."""
    return isinstance(item, pikepdf.Dictionary) and "/EF" in item


def _form_values(root: pikepdf.Dictionary) -> int:
    form = root.get("/AcroForm")
    return sum(count_values(field) for field in form.get("/Fields", [])) if form is not None else 0


def count_values(field: pikepdf.Dictionary) -> int:
    """How many values a form field and those below it hold."""
    own = int(str(field.get("/V", "")).strip() not in ("", "/Off"))  # a box that is not ticked
    return own + sum(count_values(child) for child in field.get("/Kids", []))


def _revisions(pdf: pikepdf.Pdf, content: bytes) -> int:
    """How often the file was written; one that is laid out for the web has two ends of one writing."""
    return content.count(b"startxref") - int(pdf.is_linearized) - len(_EMPTY_SECTION.findall(content))


def _has_unlisted_object(pdf: pikepdf.Pdf, content: bytes) -> bool:
    """Whether an object was struck from the cross-reference table, or replaced, and left in the file."""
    numbers = [(int(number), int(generation)) for number, generation in _OBJECT.findall(content)]
    listed = {item.objgen for item in pdf.objects if isinstance(item, pikepdf.Object)}
    return len(set(numbers)) < len(numbers) or not listed.issuperset(numbers)
