"""One interface to the pages of a PDF, a JPEG or a TIFF. Use it only inside the resource-limited subprocess."""

import ctypes
import subprocess
import warnings
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from io import BytesIO
from itertools import groupby
from math import sqrt
from typing import IO, Any, BinaryIO, cast

import pikepdf
from PIL import ExifTags, Image, ImageChops, ImageFile, ImageOps

from nerima_core.files.errors import BrokenFile, FileRefused, TooManyPages, TooMuchContent
from nerima_core.files.examining import MAX_PAGES, MAX_PIXELS
from nerima_core.files.redaction.examination import opened
from nerima_core.files.redaction.interpreter import sheet_matrix
from nerima_core.files.redaction.marks import transformed
from nerima_core.files.redaction_engine.geometry import Box, Size

_LONGEST, _SHORTEST = 5100, 10  # points; A3 scanned at 300 dpi and saved as 72 dpi is 4,961 long
_MOST_DOTS = 40_000_000  # pixels of a rendered page: A2 at 300 dpi; a larger page gets a lower resolution
_A4, _A3 = 841.89, 1190.55  # their longer sides
_INFLATED = 256 * 1024**2
_CLOSE_ON_EXEC = 1  # MFD_CLOEXEC
_TIFF = (b"II*\0", b"MM\0*", b"II+\0", b"MM\0+")
_TURNS = {90: Image.Transpose.ROTATE_270, 180: Image.Transpose.ROTATE_180, 270: Image.Transpose.ROTATE_90}


class PageSource:
    """Base class for an open PDF or image file whose pages can be measured and rendered. Pages are numbered from 1."""

    def __init__(self, name: str, count: int) -> None:
        self.name, self.count = name, count

    def size(self, number: int) -> Size:
        """Return the page's size in points, as a viewer shows it.

        Raises FileRefused if the page does not exist or its size is out of range.
        """
        if not 1 <= number <= self.count:
            raise FileRefused(f"「{self.name}」に{number}ページはありません（全{self.count}ページ）。")
        size = self._size(number)
        if min(size) < _SHORTEST or max(size) > _LONGEST:
            width, height = (f"{side * 25.4 / 72:,.0f}" for side in size)
            raise FileRefused(
                f"「{self.name}」の{number}ページは、用紙の大きさ（{width}×{height}mm）が扱える範囲を超えています。"
                "A0判以下の用紙で保存し直してください。"
            )
        return Size(round(size.width, 2), round(size.height, 2))

    def resolution(self, number: int, dpi: float) -> float:
        """Return the resolution at which to render the page: `dpi`, or less for a very large page."""
        size = self.size(number)
        return min(dpi, 72 * sqrt(_MOST_DOTS / (size.width * size.height)))

    def verify(self, number: int) -> None:
        """Raise if the page's data cannot be read to the end."""
        raise NotImplementedError

    def draw(self, numbers: Sequence[int], dpi: float, *, colour: bool) -> Iterator[Image.Image]:
        """Render the numbered pages one at a time, in RGB or greyscale."""
        raise NotImplementedError

    def _size(self, number: int) -> Size:
        raise NotImplementedError


class PdfSource(PageSource):
    """The pages of a PDF, rendered by poppler with their annotations and form fields."""

    def __init__(self, name: str, pdf: pikepdf.Pdf, file: IO[bytes]) -> None:
        self.pdf, self.pages, self._file = pdf, list(pdf.pages), file
        super().__init__(name, len(self.pages))

    def shown(self, number: int) -> Box:
        """Return the page's visible area (its crop box) in the coordinates of `Painting`.

        The y axis points upwards, so `top` is the lower edge.
        """
        page = self.pages[number - 1]
        matrix = sheet_matrix(page)
        media, crop = transformed(matrix, page.mediabox), transformed(matrix, page.cropbox)
        return Box(*(crop.within(media) if any(map(float, page.cropbox)) else media).sides)

    def verify(self, number: int) -> None:
        """Read the page's content streams so that damage raises an error. poppler would silently render what it can."""
        contents: Any = self.pages[number - 1].obj.get("/Contents", [])
        for stream in [contents] if isinstance(contents, pikepdf.Stream) else contents:
            stream.read_bytes()

    def draw(self, numbers: Sequence[int], dpi: float, *, colour: bool) -> Iterator[Image.Image]:
        """Render the pages with one pdftoppm call for each consecutive range.

        pdftoppm ignores /UserUnit, so the resolution is scaled to compensate.
        """

        if [number for number in numbers if self._trim(number)]:
            self._rewrite()

        def stretch(place: tuple[int, int]) -> tuple[int, float]:
            at, number = place
            return number - at, self.resolution(number, dpi) * self._unit(number)

        for (_, resolution), group in groupby(enumerate(numbers), stretch):
            pages = [number for _, number in group]
            command = ["pdftoppm", "-q", "-cropbox", "-r", f"{resolution:f}", "-f", str(pages[0]), "-l", str(pages[-1])]
            command += [*([] if colour else ["-gray"]), "/dev/stdin"]
            with subprocess.Popen(command, stdin=self._file, stdout=subprocess.PIPE) as drawing:  # noqa: S603
                for number in pages:
                    yield self._next(cast(IO[bytes], drawing.stdout), number, dpi, "RGB" if colour else "L")

    def _trim(self, number: int) -> bool:
        """Clip the page's CropBox if it is larger than the MediaBox, and return whether it was.

        poppler would otherwise render more of the page than other viewers.
        """
        self.size(number)  # raises FileRefused if the page does not exist
        page = self.pages[number - 1]
        media, crop = (transformed((1, 0, 0, 1, 0, 0), box) for box in (page.mediabox, page.cropbox))
        if is_beyond := crop.width > media.width + 0.1 or crop.height > media.height + 0.1:
            page.CropBox = list(crop.within(media).sides)
        return is_beyond

    def _rewrite(self) -> None:
        self._file = _memory_file()  # freed when the process ends
        self.pdf.save(cast(BinaryIO, self._file), stream_decode_level=pikepdf.StreamDecodeLevel.none)
        self._file.flush()

    def _next(self, stream: IO[bytes], number: int, dpi: float, mode: str) -> Image.Image:
        _, sides, _ = stream.readline(), stream.readline(), stream.readline()
        columns, rows = map(int, sides.split())
        dots, size = self.resolution(number, dpi) / 72, self.size(number)
        if max(abs(columns - size.width * dots), abs(rows - size.height * dots)) > 2:
            raise BrokenFile(self.name)  # poppler's page size differs from ours, so redaction boxes would be misplaced
        return Image.frombytes(mode, (columns, rows), stream.read(columns * rows * len(mode)))

    def _unit(self, number: int) -> float:
        return max(1.0, float(cast(Any, self.pages[number - 1].obj.get("/UserUnit", 1))))

    def _size(self, number: int) -> Size:
        shown = self.shown(number)
        if self.pages[number - 1].rotation % 90 or min(shown.width, shown.height) <= 0:
            raise BrokenFile(self.name)
        return Size(shown.width, shown.height)


class PictureSource(PageSource):
    """A JPEG, or the pages of a TIFF without its thumbnails."""

    def __init__(self, name: str, picture: Any) -> None:
        self._picture = picture
        self._frames: list[tuple[int, Size]] = []
        is_tiff = picture.format == "TIFF"
        for frame in range(picture.n_frames if is_tiff else 1):
            picture.seek(frame)
            if picture.width * picture.height > MAX_PIXELS:
                raise TooMuchContent(name)
            if not (frame and picture.tag_v2.get(ExifTags.Base.NewSubfileType, 0) & 1):
                self._frames.append((frame, _page_size(picture)))
        super().__init__(name, len(self._frames))
        if self.count > MAX_PAGES:
            raise TooManyPages(name, self.count, MAX_PAGES)

    def verify(self, number: int) -> None:
        """Decode the page's image so that damaged data raises an error."""
        self._picture.seek(self._frames[number - 1][0])
        self._picture.load()

    def draw(self, numbers: Sequence[int], dpi: float, *, colour: bool) -> Iterator[Image.Image]:
        """Render the pages with the EXIF rotation applied, on a white background and with square pixels."""
        for number in numbers:
            dots, size = self.resolution(number, dpi) / 72, self.size(number)
            self.verify(number)
            page = _opaque(ImageOps.exif_transpose(self._picture))
            page = page.convert("RGB" if colour and page.mode not in ("1", "L") else "L")
            sides = max(1, round(size.width * dots)), max(1, round(size.height * dots))
            yield page.resize(sides, Image.Resampling.BICUBIC).convert("RGB" if colour else "L")

    def _size(self, number: int) -> Size:
        return self._frames[number - 1][1]


@contextmanager
def open_page_source(name: str, content: bytes) -> Iterator[PageSource]:
    """Open the file as a PDF or an image, judging by its first bytes. Raises FileRefused.

    This changes process-wide settings of pikepdf, Pillow and `warnings`.
    """
    if content.startswith(b"%PDF-"):
        pikepdf.settings.set_qpdf_limits(flate_max_memory=_INFLATED, run_length_max_memory=_INFLATED)
        original = opened(name, BytesIO(content), MAX_PAGES, takes_restricted=True)
        with original as pdf, _memory_file() as file:
            file.write(content)  # in memory and without a name: nothing is left when the process is killed
            file.flush()
            yield PdfSource(name, pdf, file)
    elif content.startswith((b"\xff\xd8\xff", *_TIFF)):
        ImageFile.LOAD_TRUNCATED_IMAGES = False  # printing switches it on
        warnings.simplefilter("ignore")
        if content.startswith(_TIFF):  # Pillow only warns if a TIFF's list of pages is truncated
            warnings.filterwarnings("error", "(?i).*(corrupt|truncated)")
        with Image.open(BytesIO(content), formats=["JPEG", "TIFF"]) as picture:
            yield PictureSource(name, picture)
    else:
        raise FileRefused(
            f"「{name}」は、受け付けられる種類のファイルではありません。PDF、JPEGまたはTIFFで保存し直してください。"
        )


def _memory_file() -> IO[bytes]:
    """Open an anonymous in-memory file.

    It calls the C library, because a Python built for older systems, such as conda's, has no `os.memfd_create`.
    """
    return open(ctypes.CDLL(None).memfd_create(b"pdf", _CLOSE_ON_EXEC), "w+b")


def is_grey(picture: Image.Image) -> bool:
    """Return whether every pixel of an RGB image is a shade of grey."""
    red, green, blue = picture.split()
    return not any(ImageChops.difference(green, band).getbbox() for band in (red, blue))


def turn_picture(picture: Image.Image, turn: int) -> Image.Image:
    """Return the image rotated clockwise by `turn` degrees, a multiple of 90."""
    return picture.transpose(_TURNS[turn % 360]) if turn % 360 else picture


def _page_size(picture: Any) -> Size:
    """Return the image's page size in points, derived from its stated resolution.

    A fax has a lower vertical than horizontal resolution. A camera states no resolution or a screen's, so its image is
    scaled to the length of A4.
    """
    tags = getattr(picture, "tag_v2", {})
    columns, rows = (
        tags.get(ExifTags.Base.ImageWidth, picture.width),
        tags.get(ExifTags.Base.ImageLength, picture.height),
    )
    across, down = map(float, picture.info.get("dpi") or picture.info.get("resolution") or (1, 1))
    if not (across > 0 and down > 0 and 0.2 < across / down < 5):
        across = down = 1.0
    width, height = columns * 72 / across, rows * 72 / down
    longest = max(width, height)
    if not 72 <= longest <= (_LONGEST if across >= 100 else _A3) or across < 50:
        width, height = width * _A4 / longest, height * _A4 / longest
    is_on_its_side = picture.getexif().get(ExifTags.Base.Orientation) in (5, 6, 7, 8)
    return Size(width, height).turned(90 * is_on_its_side)


def _opaque(picture: Image.Image) -> Image.Image:
    if picture.mode.startswith("I"):  # 16 bits, which Pillow would clip
        return picture.convert("I").point(lambda value: value / 256).convert("L")
    if picture.has_transparency_data:
        return Image.alpha_composite(Image.new("RGBA", picture.size, "white"), picture.convert("RGBA"))
    return picture
