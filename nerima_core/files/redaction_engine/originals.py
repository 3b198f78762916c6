"""Measures and renders the pages of an original (原本): a PDF, a JPEG or a TIFF. All functions raise FileRefused."""

from collections.abc import Callable, Iterable, Iterator
from contextlib import closing
from functools import partial
from io import BytesIO
from typing import TYPE_CHECKING

from nerima_core.files.errors import BrokenFile, EmptyFile, FileRefused, TooLarge, TooMuchContent
from nerima_core.files.kinds import MEGABYTE
from nerima_core.files.redaction.apart import Ended, streamed
from nerima_core.files.redaction_engine.geometry import Size

if TYPE_CHECKING:
    from nerima_core.files.redaction_engine.sources import PageSource

NAME = "原本"  # the file's name in messages, if none is given
MAX_BYTES = 60 * MEGABYTE
SECONDS = 40  # for each result; the server kills a request soon after this


class TooSlow(FileRefused):
    """Raised when the subprocess that parses an original runs out of time or dies, as it may without memory."""

    template = (
        "「{}」は、ページの構成が複雑なため、時間内に処理できません。分割するか、ページを画像にして作り直してください。"
    )


def page_sizes(content: bytes, *, name: str = NAME) -> list[Size]:
    """Return the size of each page, in points. This also validates a new original by reading every page's data."""
    if len(content) > MAX_BYTES:
        raise TooLarge(name, len(content), MAX_BYTES)

    def measure(source: PageSource) -> Iterator[list[Size]]:
        sizes = [source.size(number) for number in range(1, source.count + 1)]
        for number in range(1, source.count + 1):
            source.verify(number)
        yield sizes

    (sizes,) = run_on_original(content, measure, count=1, name=name)
    return sizes


def pictures(content: bytes, numbers: Iterable[int], *, dpi: int = 110) -> Iterator[bytes]:
    """Yield a PNG of each of the numbered pages, all rendered by one subprocess."""
    pages = list(numbers)
    return run_on_original(content, partial(_pngs, numbers=pages, dpi=dpi), count=len(pages))


def run_on_original[T](
    content: bytes, work: Callable[[PageSource], Iterator[T]], *, count: int, name: str = NAME, seconds: int = SECONDS
) -> Iterator[T]:
    """Open the file in the resource-limited subprocess, run `work` on it, and yield its `count` results.

    Raises TooSlow if a result takes longer than `seconds`, and another FileRefused if the file cannot be read.
    """
    from PIL import Image

    from nerima_core.files.redaction.examination import UNREADABLE
    from nerima_core.files.redaction_engine.sources import open_page_source

    def guarded() -> Iterator[T | FileRefused]:
        try:
            with open_page_source(name, content) as source:
                yield from work(source)
        except FileRefused as refusal:
            yield refusal
        except MemoryError, Image.DecompressionBombError:
            yield TooMuchContent(name)
        except (*UNREADABLE, EOFError, OSError, RuntimeError, SyntaxError, Warning):
            yield BrokenFile(name)

    if not content:
        raise EmptyFile(name)
    try:
        with closing(streamed(guarded, seconds, count)) as answers:
            for answer in answers:
                if isinstance(answer, FileRefused):
                    raise answer
                yield answer
    except Ended:
        raise TooSlow(name) from None


def _pngs(source: PageSource, numbers: list[int], dpi: int) -> Iterator[bytes]:
    from nerima_core.files.redaction_engine.sources import is_grey

    for page in source.draw(numbers, dpi, colour=True):
        out = BytesIO()
        (page.getchannel("G") if is_grey(page) else page).save(out, "PNG", compress_level=3)
        yield out.getvalue()
