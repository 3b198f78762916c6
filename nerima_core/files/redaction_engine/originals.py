"""原本: the sizes and pictures of the pages of a PDF, a JPEG or a TIFF. All functions raise FileRefused."""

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

NAME = "原本"  # how messages call a file whose name is not given
MAX_BYTES = 60 * MEGABYTE
SECONDS = 40  # for one answer; the server takes a request for a dead one soon after


class TooSlow(FileRefused):
    """The limited process ran out of time or memory."""

    template = (
        "「{}」は、ページの構成が複雑なため、時間内に処理できません。分割するか、ページを画像にして作り直してください。"
    )


def page_sizes(content: bytes, *, name: str = NAME) -> list[Size]:
    """The size of each page. This is the examination of a new original: every page's data is read."""
    if len(content) > MAX_BYTES:
        raise TooLarge(name, len(content), MAX_BYTES)

    def measure(source: PageSource) -> Iterator[list[Size]]:
        sizes = [source.size(number) for number in range(1, source.count + 1)]
        for number in range(1, source.count + 1):
            source.verify(number)
        yield sizes

    (sizes,) = from_source(content, measure, count=1, name=name)
    return sizes


def pictures(content: bytes, numbers: Iterable[int], *, dpi: int = 110) -> Iterator[bytes]:
    """A PNG of each of these pages, from one process."""
    pages = list(numbers)
    return from_source(content, partial(_pngs, numbers=pages, dpi=dpi), count=len(pages))


def from_source[T](
    content: bytes, work: Callable[[PageSource], Iterator[T]], *, count: int, name: str = NAME, seconds: int = SECONDS
) -> Iterator[T]:
    """The `count` answers that `work` yields in the limited process, each within `seconds`."""
    from PIL import Image

    from nerima_core.files.redaction.examination import UNREADABLE
    from nerima_core.files.redaction_engine.sources import source_of

    def guarded() -> Iterator[T | FileRefused]:
        try:
            with source_of(name, content) as source:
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
