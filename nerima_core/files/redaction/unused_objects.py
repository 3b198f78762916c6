"""Accounts for every object of a PDF, and reports any content that no page shows.

Content is in streams and in strings. A stream must be drawn, or support what is drawn. A string must appear on a page,
or be of the few kinds that only programs read. So a hiding place that nobody has thought of is reported too.
"""

import re
from collections import Counter
from collections.abc import Iterator
from typing import Any

import pikepdf

from nerima_core.files.redaction import objects, telling
from nerima_core.files.redaction.duplicates import duplicate_streams
from nerima_core.files.redaction.findings import Finding, Hidden
from nerima_core.files.redaction.parts import count_values
from nerima_core.files.redaction.picture_headers import image_metadata_findings

# The content under these keys is reported by other checks (`parts`, `covering`).
_REPORTED = ("/Thumb", "/PieceInfo", "/EmbeddedFiles", "/EF", "/JS", "/XFA", "/OCProperties")
_TECHNICAL = frozenset(
    {
        "/CharSet", "/ColorSpace", "/CreationDate", "/CS", "/DA", "/DS", "/FontFamily", "/FontName", "/Info", "/Lang",
        "/LastModified", "/M", "/ModDate", "/NS", "/Ordering", "/OutputCondition", "/OutputConditionIdentifier",
        "/Panose", "/Registry", "/RegistryName", "/Tabs",
    }
)  # fmt: skip
# Keys with the identifiers by which parts of a document refer to each other. They are harmless unless they are words.
_IDENTIFIERS = frozenset({"/CA", "/D", "/Dest", "/Headers", "/ID", "/Limits", "/Names", "/NM", "/P", "/T"})
_IDENTIFIER = re.compile(r"[!-?A-~]*")
_STRUCTURE = frozenset({"/XRef", "/ObjStm", "/Metadata"})


def unshown_content_findings(pdf: pikepdf.Pdf, shown: str) -> Iterator[Finding]:
    """Yield findings for content that a PDF stores but no page shows, such as deleted pages or unused images.

    That includes the metadata inside images. Comments, filled form fields, attachments, scripts, page thumbnails and
    document properties are left to other checks. `shown` is all the visible text of the pages.
    """
    reported = _reported(pdf)
    pages = {page.obj.objgen for page in pdf.pages}
    drawn = objects.Drawn(pdf).numbers
    removed = [
        item
        for item in objects.dictionaries(pdf)
        if item.get("/Type") == "/Page" and item.objgen not in pages and objects.below([item.get("/Contents")]) - drawn
    ]
    if removed:
        yield Finding(Hidden.REMOVED_PAGE, f"削除したページの内容がファイルに残っています（{len(removed)}ページ）")
    reported |= objects.below(removed)
    streams = [item for item in pdf.objects if isinstance(item, pikepdf.Stream) and item.objgen not in reported]
    left_over = [item for item in streams if item.objgen not in drawn and _holds_content(item, pdf)]
    harmless = duplicate_streams(pdf, left_over, drawn)
    undrawn = Counter(_kind(item) for item in left_over if item.objgen not in harmless)
    for kind, count in sorted(undrawn.items()):
        yield Finding(Hidden.UNDRAWN, f"どのページにも表示されない{kind}が残っています（{count}件）")
    yield from image_metadata_findings(pdf, (item for item in streams if item.objgen in drawn))
    read = telling.folded(shown)
    names = [name for name in {*_destinations(pdf)} - {*pdf.attachments} if telling.names_something(name, read)]
    if count := len(names) + sum(not telling.is_read(text, read) for text in _strings(pdf, reported)):
        yield Finding(Hidden.UNSHOWN, f"紙面に表示されない文字が残っています（ファイル内のデータ、{count}件）")


def _reported(pdf: pikepdf.Pdf) -> set[objects.Number]:
    """Return the object numbers of the PDF's parts that are checked elsewhere for leftover content.

    They include comments, filled form fields, attachments, scripts, page thumbnails and document properties.
    """
    parts = [item[key] for item in objects.dictionaries(pdf) for key in _REPORTED if key in item]
    annotations = [one for page in pdf.pages for one in page.obj.get("/Annots", [])]
    comments = [one for one in annotations if one.get("/Subtype") not in ("/Link", "/Widget", "/Popup")]
    form: Any = pdf.Root.get("/AcroForm", {})
    filled = [field for field in form.get("/Fields", []) if count_values(field)]
    return objects.below([*parts, *comments, *filled, pdf.trailer.get("/Info")])


def _kind(stream: pikepdf.Stream) -> str:
    return "画像" if stream.get("/Subtype") == "/Image" else "データ（図形、文字、フォントなど）"


def _holds_content(stream: pikepdf.Stream, pdf: pikepdf.Pdf) -> bool:
    if str(stream.get("/Type", "")) in _STRUCTURE or (pdf.is_linearized and "/S" in stream and "/Type" not in stream):
        return False  # the file's own tables; metadata is read by `parts`
    if stream.get("/Subtype") == "/Image" or len(stream.read_raw_bytes()) > 200:
        return True
    # Ignore an empty form, and the q/Q pair that an editor puts around a page.
    return bool(set(stream.read_bytes().split()) - {b"q", b"Q", b"/Tx", b"BMC", b"EMC"})


def _destinations(pdf: pikepdf.Pdf) -> Iterator[str]:
    """Yield the names of the PDF's link destinations, such as a word processor's bookmarks or a web page's anchors."""
    for item in objects.dictionaries(pdf):
        if isinstance(places := item.get("/Dests"), pikepdf.Dictionary):
            yield from places.keys()
        for name in (item.get("/Dest"), item.get("/D"), *objects.children(item.get("/Names"))):
            if isinstance(name, pikepdf.Name):
                yield bytes(name).decode(errors="replace")
            elif isinstance(name, pikepdf.String):
                yield str(name)


def _strings(pdf: pikepdf.Pdf, reported: set[objects.Number]) -> Iterator[str]:
    """Yield the string values in a PDF's dictionaries and loose objects, where redacted words could survive.

    The text that pages draw is not read. Technical values (font names, dates, ASCII identifiers) and link addresses are
    skipped. So is what other checks examine, such as bookmark titles, alternative text, and the objects whose numbers
    are in `reported` (comments, attachments and the like).
    """
    links = [one.get("/A") for page in pdf.pages for one in page.obj.get("/Annots", [])]
    addresses = {str(link.get("/URI", "")) for link in links if isinstance(link, pikepdf.Dictionary)}
    named = objects.below(
        value for item in objects.dictionaries(pdf) for value in objects.children(item) if _is_text(value)
    )
    for item in pdf.objects:
        if isinstance(item, pikepdf.Object) and item.objgen not in reported:
            if objects.is_dictionary(item):
                yield from _strings_of(item, "", addresses)
            elif isinstance(item, pikepdf.Array):
                yield from (
                    text for part in item if _is_direct_dictionary(part) for text in _strings_of(part, "", addresses)
                )
            elif item.objgen not in named:
                yield from _strings_of(item, "", addresses)


def _is_text(item: Any) -> bool:
    return isinstance(item, pikepdf.String | pikepdf.Array)


def _is_direct_dictionary(item: Any) -> bool:
    """Return whether `item` is a direct dictionary. An indirect one is visited separately."""
    return objects.is_dictionary(item) and not item.is_indirect


def _strings_of(item: Any, key: str, addresses: set[str], depth: int = 0) -> Iterator[str]:
    """Yield the strings in a PDF object that may be content, recursively. `key` is the key under which it is stored."""
    if isinstance(item, pikepdf.String):
        text = str(item)
        is_identifier = key in _IDENTIFIERS and _IDENTIFIER.fullmatch(text)
        if not (is_identifier or (key == "/URI" and text in addresses)):
            yield text
    elif isinstance(item, pikepdf.Array) and depth < 8 and not (len(item) and item[0] == "/Indexed"):
        for part in objects.children(item):
            if _is_text(part) or (_is_direct_dictionary(part) and not item.is_indirect):
                yield from _strings_of(part, key, addresses, depth + 1)
    elif objects.is_dictionary(item) and item.get("/Type") != "/XRef":
        skipped = _TECHNICAL | set(_REPORTED) | telling.judged_keys(item)
        for name, part in item.items():
            if name not in skipped and (_is_text(part) or _is_direct_dictionary(part)):
                yield from _strings_of(part, name, addresses)
