"""Writes a PDF that contains one image per page and nothing else: CCITT G4, or JPEG in grey or colour."""

from collections.abc import Iterable
from io import BytesIO
from itertools import accumulate
from struct import pack
from typing import Any, BinaryIO

from PIL import Image
from PIL.TiffImagePlugin import ROWSPERSTRIP, STRIPBYTECOUNTS, STRIPOFFSETS

from nerima_core.files.redaction_engine.geometry import Size

DPI = 300
# a TIFF tag and its two values
_PHOTOMETRIC, _WHITE_IS_ZERO, _BLACK_IS_ZERO = pack("=HHI", 262, 3, 1), pack("=H", 0), pack("=H", 1)
_INK = 0.66  # a pixel darker than this fraction of the paper's brightness becomes black


def as_g4(page: Image.Image) -> bytes:
    """Encode a greyscale image as a 1-bit, single-strip CCITT G4 TIFF, whose data a PDF can embed unchanged."""
    sample = page.resize((page.width // 16 + 1, page.height // 16 + 1), Image.Resampling.NEAREST)
    darker = enumerate(accumulate(sample.histogram()))
    paper = next(value for value, dots in darker if dots >= 0.9 * sample.width * sample.height)
    limit, out = max(paper, 128) * _INK, BytesIO()
    mono = page.point([255 * (value <= limit) for value in range(256)], "1")
    mono.save(out, "TIFF", compression="group4", tiffinfo={ROWSPERSTRIP: page.height})
    # G4 compresses best when white is 0. Patch the tag, because Pillow would invert pixel by pixel in Python.
    head, _, tail = out.getvalue().rpartition(_PHOTOMETRIC + _BLACK_IS_ZERO)
    return head + _PHOTOMETRIC + _WHITE_IS_ZERO + tail


def as_jpeg(page: Image.Image) -> bytes:
    """Encode the image as a JPEG without chroma subsampling, so that each 8 × 8 block is coded independently."""
    out = BytesIO()
    # the copy drops any JPEG comment
    Image.frombytes(page.mode, page.size, page.tobytes()).save(out, "JPEG", quality=75, subsampling=0)
    return out.getvalue()


def write_pdf(file: BinaryIO, pages: Iterable[tuple[bytes, Size | None]], count: int) -> None:
    """Write a PDF of `count` image pages to `file`.

    Each page is a JPEG or the result of `as_g4`, with its size in points, or None for its size at 300 dpi. Pages are
    written one at a time: a PDF library would keep all images in memory, and add objects of its own.
    """
    offsets: list[int] = []

    def add(dictionary: str, stream: bytes | None = None) -> None:
        offsets.append(file.tell())
        length = "" if stream is None else f"/Length {len(stream)}"
        file.write(f"{len(offsets)} 0 obj\n<<{dictionary}{length}>>\n".encode())
        file.write((b"" if stream is None else b"stream\n" + stream + b"\nendstream\n") + b"endobj\n")

    file.write(b"%PDF-1.4\n%\xe2\xe3\xcf\xd3\n")
    add("/Type/Catalog/Pages 2 0 R")
    add(f"/Type/Pages/Count {count}/Kids[{' '.join(f'{3 + 3 * place} 0 R' for place in range(count))}]")
    for content, paper in pages:
        (columns, rows), coding, data = _image(content)
        width, height = (f"{side:.2f}" for side in paper or (columns * 72 / DPI, rows * 72 / DPI))
        number = len(offsets) + 1
        add(
            f"/Type/Page/Parent 2 0 R/MediaBox[0 0 {width} {height}]/Contents {number + 1} 0 R"
            f"/Resources<</XObject<</Page {number + 2} 0 R>>>>"
        )
        add("", f"q {width} 0 0 {height} 0 0 cm /Page Do Q".encode())
        add(f"/Type/XObject/Subtype/Image/Width {columns}/Height {rows}{coding}", data)
    start, size = file.tell(), len(offsets) + 1
    entries = "".join(f"{offset:010} 00000 n \n" for offset in offsets)
    file.write(f"xref\n0 {size}\n0000000000 65535 f \n{entries}".encode())
    file.write(f"trailer\n<</Size {size}/Root 1 0 R>>\nstartxref\n{start}\n%%EOF\n".encode())


def _image(content: bytes) -> tuple[tuple[int, int], str, bytes]:
    picture: Any = Image.open(BytesIO(content), formats=["JPEG", "TIFF"])
    if picture.format == "JPEG":
        space = "DeviceGray" if picture.mode == "L" else "DeviceRGB"
        return picture.size, f"/ColorSpace/{space}/BitsPerComponent 8/Filter/DCTDecode", content
    (start,), (length,) = picture.tag_v2[STRIPOFFSETS], picture.tag_v2[STRIPBYTECOUNTS]
    parameters = f"/DecodeParms<</K -1/Columns {picture.width}/Rows {picture.height}>>"
    coding = f"/ColorSpace/DeviceGray/BitsPerComponent 1/Filter/CCITTFaxDecode{parameters}"
    return picture.size, coding, content[start : start + length]
