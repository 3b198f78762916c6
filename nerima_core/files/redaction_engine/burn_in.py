"""Makes the redacted copy (写し): a new PDF of page images, with the black boxes painted in before compression."""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from io import BytesIO
from itertools import batched, groupby
from math import ceil, floor
from typing import TYPE_CHECKING, Literal, NamedTuple

from nerima_core.common import progress
from nerima_core.files.errors import FileRefused
from nerima_core.files.redaction_engine.geometry import Box, Size, turned, unturned
from nerima_core.files.redaction_engine.originals import run_on_original

if TYPE_CHECKING:
    from PIL import Image

    from nerima_core.files.redaction_engine.sources import PageSource

Tone = Literal["auto", "mono", "grey", "colour"]
_TONES: list[Tone] = ["mono", "grey", "colour"]  # "auto" takes the first that loses nothing
_SECONDS = 120  # per page
_PREVIEWS, _PREVIEW_DPI = 25, 50  # pages per batch, and their resolution
_JPEG_BLOCK = 8  # pixels; a block that is only partly black would decode with ripples


class Sheet(NamedTuple):
    """One page to put in the redacted copy: its original, page number, rotation, boxes to black out and colour mode.

    Consecutive pages of one original share one `content` function, which is then called only once.
    """

    content: Callable[[], bytes]
    number: int
    turn: int = 0
    boxes: Sequence[Box] = ()
    tone: Tone = "auto"
    touched: Sequence[tuple[Box, Box]] = ()  # characters that the boxes cover in part, and where their own ink is


class PageComparison(NamedTuple):
    """The result of comparing a redacted page with its original.

    `tone` is the colour mode used, `black` the areas where nothing can be read, and `faults` the (kind, box, text) of
    each piece of content that the copy has lost.
    """

    tone: Tone
    black: Sequence[Box]
    faults: Sequence[tuple[str, Box, str]] = ()


class NotBlack(FileRefused):
    """Raised when a redaction box lies off its page, or is not black in the encoded image."""

    template = (
        "原本の{}ページに、黒く塗れなかった箇所があるため、写しを作成できません。"
        "そのページの墨塗りの位置を確認してください。"
    )


def burn(sheets: Sequence[Sheet], note: Callable[[PageComparison], object] = lambda compared: None) -> bytes:
    """Return the redacted copy as PDF bytes, which are always the same for the same sheets.

    `note` is called with each page's comparison with its original. Raises FileRefused.
    """
    from nerima_core.files.redaction_engine.picture_pdf import write_pdf

    if not sheets:
        raise FileRefused("写しにするページがありません。対象外の指定を確認してください。")
    out = BytesIO()
    write_pdf(out, _pages(sheets, note), len(sheets))
    return out.getvalue()


def _pages(sheets: Sequence[Sheet], note: Callable[[PageComparison], object]) -> Iterator[tuple[bytes, Size]]:
    done = 0
    for content, group in groupby(sheets, lambda sheet: sheet.content):
        own = list(group)
        work = partial(_burnt, sheets=own)
        for page, size, compared in run_on_original(content(), work, count=len(own), seconds=_SECONDS):
            done += 1
            progress.report(done, len(sheets))
            note(compared)
            yield page, size


def _burnt(source: PageSource, sheets: Sequence[Sheet]) -> Iterator[tuple[bytes, Size, PageComparison]]:
    from nerima_core.files.redaction_engine.hidden_content import Undrawn
    from nerima_core.files.redaction_engine.sources import PdfSource, turn_picture

    undrawn = Undrawn(source) if isinstance(source, PdfSource) else None
    for sheet, page in zip(sheets, _drawn(source, sheets), strict=True):
        size, lacking = source.size(sheet.number), undrawn.on_page(sheet.number, page) if undrawn else []
        if undrawn and sheet is sheets[0]:
            lacking += undrawn.attachments(sheet.number)
        page = turn_picture(page, sheet.turn)
        for tone in _TONES if sheet.tone == "auto" else [sheet.tone]:
            content, compared = _blackened(page, sheet._replace(tone=tone), size)
            if not compared.faults:
                break
        yield content, size.turned(sheet.turn), compared._replace(faults=[*compared.faults, *lacking])


def _drawn(source: PageSource, sheets: Sequence[Sheet]) -> Iterator[Image.Image]:
    """Yield a rendering of each page, in grey unless it needs colour. Grey saves a third of the time."""
    from nerima_core.files.redaction_engine.picture_pdf import DPI
    from nerima_core.files.redaction_engine.sources import is_grey

    for batch in batched(sheets, _PREVIEWS):
        previews = zip(batch, source.draw([one.number for one in batch], _PREVIEW_DPI, colour=True), strict=True)
        for colour, group in groupby(previews, lambda pair: pair[0].tone == "colour" or not is_grey(pair[1])):
            yield from source.draw([sheet.number for sheet, _ in group], DPI, colour=colour)


def _blackened(page: Image.Image, sheet: Sheet, size: Size) -> tuple[bytes, PageComparison]:
    """Paint the redaction boxes onto `page` in place, and return the encoded image and its comparison with `page`.

    The comparison decodes the very bytes that go into the copy. Raises NotBlack.
    """
    from PIL import Image

    from nerima_core.files.redaction_engine.comparison import is_blank, losses
    from nerima_core.files.redaction_engine.picture_pdf import as_g4, as_jpeg

    places = [_pixel_rectangle(box, sheet, size, page.size) for box in sheet.boxes]
    for place in places:
        page.paste("black", place)
    picture = page if sheet.tone == "colour" or page.mode == "L" else page.convert("L")
    content = as_g4(picture) if sheet.tone == "mono" else as_jpeg(picture)
    dots = page.width / size.turned(sheet.turn).width

    def is_gone(ink: Box) -> bool:
        left, top, right, bottom = (round(side * dots) for side in turned(ink, size, sheet.turn))
        return is_blank(decoded, (left, top, right, bottom), places)

    with Image.open(BytesIO(content)) as decoded:
        if any(decoded.crop(place).getbbox() for place in places):
            raise NotBlack(sheet.number)
        faults = [
            (kind, unturned(Box(*place).scaled(1 / dots, 1 / dots), size, sheet.turn).within(size), "")
            for kind, place in losses(page, decoded)
        ]
        return content, PageComparison(
            sheet.tone, [*sheet.boxes, *(box for box, ink in sheet.touched if is_gone(ink))], faults
        )


def _pixel_rectangle(box: Box, sheet: Sheet, size: Size, sides: tuple[int, int]) -> tuple[int, int, int, int]:
    """Return the pixel rectangle to paint black for a box. Raises NotBlack if the box is off the page.

    It is one pixel larger, because the image's size is rounded, and for JPEG it is extended to whole blocks.
    """
    box, (columns, rows), paper = Box(*box).within(size), sides, size.turned(sheet.turn)
    if not (box.width > 0 and box.height > 0):
        raise NotBlack(sheet.number)
    dots = turned(box, size, sheet.turn).scaled(columns / paper.width, rows / paper.height).grown(1)
    step = 1 if sheet.tone == "mono" else _JPEG_BLOCK
    left, top = (max(0, floor(side / step) * step) for side in dots[:2])
    right, bottom = (ceil(side / step) * step for side in dots[2:])
    return left, top, min(right, columns), min(bottom, rows)
