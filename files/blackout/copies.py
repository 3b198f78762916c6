"""写し: a new PDF of pictures, with the black burnt in before they are compressed."""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from io import BytesIO
from itertools import groupby
from math import ceil, floor
from typing import TYPE_CHECKING, Literal, NamedTuple

from common import progress
from files.blackout.geometry import Box, Size, turned
from files.blackout.originals import from_source
from files.errors import FileRefused

if TYPE_CHECKING:
    from PIL import Image

    from files.blackout.sources import Source

Tone = Literal["mono", "grey", "colour"]
_SECONDS = 120  # a page
_JPEG_BLOCK = 8  # dots; a block that is only partly black would decode with ripples


class Sheet(NamedTuple):
    """One page of the copy. Neighbours from one original share one `content`, which is then called once."""

    content: Callable[[], bytes]
    number: int
    turn: int = 0
    boxes: Sequence[Box] = ()
    tone: Tone = "mono"


class NotBlack(FileRefused):
    """A box lies off its page, or does not decode to black."""

    def __init__(self, number: int) -> None:
        super().__init__(
            f"原本の{number}ページに、黒く塗れなかった箇所があるため、写しを作成できません。"
            "そのページの墨塗りの位置を確認してください。"
        )


def burn(sheets: Sequence[Sheet]) -> bytes:
    """The copy: the same bytes for the same sheets. Raises FileRefused."""
    from files.blackout.picture_pdf import write_pdf

    if not sheets:
        raise FileRefused("写しにするページがありません。対象外の指定を確認してください。")
    out = BytesIO()
    write_pdf(out, _pages(sheets), len(sheets))
    return out.getvalue()


def _pages(sheets: Sequence[Sheet]) -> Iterator[tuple[bytes, Size]]:
    done = 0
    for content, group in groupby(sheets, lambda sheet: sheet.content):
        own = list(group)
        for page in from_source(content(), partial(_burnt, sheets=own), count=len(own), seconds=_SECONDS):
            done += 1
            progress.report(done, len(sheets))
            yield page


def _burnt(source: "Source", sheets: Sequence[Sheet]) -> Iterator[tuple[bytes, Size]]:
    from files.blackout.picture_pdf import DPI
    from files.blackout.sources import turn_picture

    for colour, group in groupby(sheets, lambda sheet: sheet.tone == "colour"):
        own = list(group)
        for sheet, page in zip(own, source.draw([one.number for one in own], DPI, colour=colour), strict=True):
            size = source.size(sheet.number)
            yield _blackened(turn_picture(page, sheet.turn), sheet, size), size.turned(sheet.turn)


def _blackened(page: "Image.Image", sheet: Sheet, size: Size) -> bytes:
    from PIL import Image

    from files.blackout.picture_pdf import as_g4, as_jpeg

    places = [_dots(box, sheet, size, page.size) for box in sheet.boxes]
    for place in places:
        page.paste("black", place)
    content = as_g4(page) if sheet.tone == "mono" else as_jpeg(page)
    with Image.open(BytesIO(content)) as decoded:
        if any(decoded.crop(place).getbbox() for place in places):
            raise NotBlack(sheet.number)
    return content


def _dots(box: Box, sheet: Sheet, size: Size, sides: tuple[int, int]) -> tuple[int, int, int, int]:
    """The dots that the box touches, and one more: the drawing's size is rounded."""
    box, (columns, rows), paper = Box(*box).within(size), sides, size.turned(sheet.turn)
    if not (box.width > 0 and box.height > 0):
        raise NotBlack(sheet.number)
    dots = turned(box, size, sheet.turn).scaled(columns / paper.width, rows / paper.height).grown(1)
    step = 1 if sheet.tone == "mono" else _JPEG_BLOCK
    left, top = (max(0, floor(side / step) * step) for side in dots[:2])
    right, bottom = (ceil(side / step) * step for side in dots[2:])
    return left, top, min(right, columns), min(bottom, rows)
