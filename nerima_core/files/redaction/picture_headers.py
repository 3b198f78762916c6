"""Finds metadata and thumbnails in a PDF's JPEG and JPEG 2000 images.

Only data that describes the pixels or the device is allowed.
"""

import re
import struct
import warnings
from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Any

import pikepdf
from PIL import ExifTags, Image

from nerima_core.files.redaction.findings import Finding, Hidden
from nerima_core.files.redaction.objects import children
from nerima_core.files.redaction.parts import xmp_properties

_THUMBNAIL = "縮小画像"
_JPEG_START = b"\xff\xd8\xff"
_MARKER = re.compile(rb"\xff[^\x00\x01\xd0-\xd8\xff]")  # other markers occur within the pixel data, or have no length
_END, _PIXELS_2000, _COMMENT, _COMMENT_2000 = 0xD9, 0x93, 0xFE, 0x64
_BOXES = frozenset({b"jP  ", b"ftyp", b"rreq", b"jp2h", b"jpch", b"jplh"})
_XMP = b"http://ns.adobe.com/xap/1.0/\0"
_COLOUR_OR_SIZE = re.compile(rb"JFIF\0.{7}\0\0|ICC_PROFILE\0|Adobe\0|Ducky\0\x01\0\x04.{4}\0*$", re.DOTALL)
# Photoshop's resources other than resolution, IPTC and its digest; IPTC's fields other than version and dates.
_IPTC = re.compile(rb"8BIM(?!\x03\xed|\x04\x04|\x04\x25)|\x1c\x02[^\x00\x37\x3c\x3e\x3f]")
_MAKER = re.compile(
    rb"(creat(or:|ed by|ed with) )?(gd-jpeg|gimp|lavc|lead tech|intel\(r\)|openjpeg|jasper|kakadu|kdu-layer|canon|ricoh"
    rb"|konica|sharp|kyocera|fuji ?(xerox|film)|xerox|toshiba|epson|brother|pfu|scansnap)[\s -~]*",
    re.IGNORECASE,
)
_TECHNICAL = re.compile(
    r"Make|Model|Software|HostComputer|Lens(Make|Model)|(Date|Offset|Subsec)Time\w*|\w+Version"
    r"|ComponentsConfiguration|FileSource|SceneType|CFAPattern|ICCProfile|DateCreated"
)
_SETTING = re.compile(r"\s*\d{1,5}(/\d+)?\s*")


def image_metadata_findings(pdf: pikepdf.Pdf, streams: Iterable[pikepdf.Stream]) -> Iterator[Finding]:
    """Yield findings for thumbnails and metadata in the JPEG and JPEG 2000 images of a PDF.

    It examines the images among `streams`, and the inline images in those streams and in the pages.
    """
    found: Counter[str] = Counter()
    for picture, data in _pictures(pdf, streams):
        *packing, last = children(picture.get("/Filter")) or [picture.get("/Filter")]
        if last in ("/DCTDecode", "/JPXDecode"):
            content = _unpacked(data.read_raw_bytes(), packing)
            found.update(set(_jpeg_metadata(content) if content.startswith(b"\xff") else _jpeg2000_metadata(content)))
    if count := found.pop(_THUMBNAIL, 0):
        what = f"画像の中に縮小画像が残っています。墨塗り前の内容が含まれているおそれがあります（{count}件）"
        yield Finding(Hidden.THUMBNAIL, what)
    if found:
        yield Finding(Hidden.METADATA, f"画像の中に情報が残っています（{'、'.join(sorted(found))}）")


def _pictures(pdf: pikepdf.Pdf, streams: Iterable[pikepdf.Stream]) -> Iterator[tuple[Any, Any]]:
    """Yield (image dictionary, object with its data) for the images among `streams` and for inline images."""
    contents: list[Any] = list(pdf.pages)
    for stream in streams:
        if "/BBox" in stream:  # a form or a pattern
            contents.append(stream)
        elif "/Width" in stream:
            yield stream, stream
    for content in contents:
        for inline in pikepdf.parse_content_stream(content, "BI ID EI"):
            if isinstance(inline, pikepdf.ContentStreamInlineImage):
                yield inline.iimage.obj, inline.iimage


def _unpacked(data: bytes, filters: list[Any]) -> bytes:
    if not filters:
        return data
    with pikepdf.new() as pdf:
        return pdf.make_stream(data, Filter=filters).read_bytes(pikepdf.StreamDecodeLevel.specialized)


def _jpeg2000_metadata(data: bytes) -> Iterator[str]:
    """Yield a label for each piece of metadata in the boxes of a JPEG 2000 file.

    A box without a four-byte length is taken to extend to the end.
    """
    while data.strip(b"\0\r\n "):
        length = int.from_bytes(data[:4])
        end = length if length >= 8 else len(data)
        if data[4:8] == b"jp2c":
            yield from _jpeg_metadata(data[data.find(b"\xff\x4f", 8) + 2 : end])
        elif data[4:8] not in _BOXES:
            yield "付加データ"
        data = data[end:]


def _jpeg_metadata(data: bytes) -> Iterator[str]:
    """Yield labels for the metadata in a JPEG, or in the header of a JPEG 2000 codestream.

    Data that only describes the pixels or the device yields none.
    """
    data, end = data.removeprefix(b"\xff\x4f"), 0
    while (marker := _MARKER.search(data, end)) and (code := marker[0][1]) != _PIXELS_2000:
        start = marker.end()
        if code == _END:
            if data[start:].strip(b"\0\xff\r\n "):  # a phone may append a second image or a video
                yield "付加データ"
            return
        end = start + int.from_bytes(data[start : start + 2])
        if code >> 4 == 0xE or code in (_COMMENT, _COMMENT_2000):
            yield from _segment(data[start + (4 if code == _COMMENT_2000 else 2) : end])


def _segment(data: bytes) -> Iterator[str]:
    if _COLOUR_OR_SIZE.match(data):
        return
    if _JPEG_START in data or data.startswith((b"JFIF\0", b"JFXX\0")):
        yield _THUMBNAIL
    if data.startswith(b"Exif\0"):
        yield from _exif(data)
    elif data.startswith(_XMP):
        for name, value in xmp_properties(data.removeprefix(_XMP).strip(b"\0")):
            if not (_TECHNICAL.fullmatch(name.rpartition(":")[2]) or _SETTING.fullmatch(value)):
                yield "XMP"
    elif data.startswith(b"Photoshop 3.0\0"):
        yield from ["IPTC"] if _IPTC.search(data) else []
    elif (text := data.strip(b"\0\r\n ")) and not data.startswith(b"JF") and not _MAKER.fullmatch(text):
        yield "コメントなど"


def _exif(data: bytes) -> Iterator[str]:
    exif = Image.Exif()
    try:
        with warnings.catch_warnings(action="error"):  # Pillow skips what it cannot read, and only warns
            exif.load(data)
            tags = {**exif, **exif.get_ifd(ExifTags.IFD.Exif)}
            place, second = exif.get_ifd(ExifTags.IFD.GPSInfo), exif.get_ifd(ExifTags.IFD.IFD1)
    except SyntaxError, ValueError, OSError, Warning, struct.error:
        yield "Exif"
        return
    if ExifTags.Base.StripOffsets in second:
        yield _THUMBNAIL
    if set(place) - {ExifTags.GPS.GPSVersionID}:
        yield "撮影場所"
    for tag, value in (*tags.items(), *second.items()):
        text = value.decode("latin-1") if isinstance(value, bytes) else value
        is_text = isinstance(text, str) and text.removeprefix("ASCII\0").strip("\0 ")
        if is_text and not _TECHNICAL.fullmatch(ExifTags.TAGS.get(tag, "")):
            yield "Exif"
