"""Extracts the text of an original's pages, from the PDF's text layer or by OCR."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from importlib.util import find_spec
from types import MappingProxyType
from typing import TYPE_CHECKING

from nerima_core.files.redaction_engine import lexicon
from nerima_core.files.redaction_engine.characters import Character, How, PageText
from nerima_core.files.redaction_engine.geometry import Box, turned, unturned
from nerima_core.files.redaction_engine.layout import in_reading_order
from nerima_core.files.redaction_engine.originals import TooSlow, run_on_original

if TYPE_CHECKING:
    from nerima_core.files.redaction_engine.sources import PageSource
    from nerima_core.files.redaction_engine.text_layer import TextLayer

_SECONDS = 300  # time limit for each page
_LOOK = "目視で確認してください。"
_NO_OCR = f"文字認識を利用できないため、画像の中の文字は読み取っていません。{_LOOK}"
_NOT_YET = f"画像の中の文字は読み取っていません。{_LOOK}"
_ILLEGIBLE = f"文字として読み取れない部分があります（手書き、写真、かすれなど）。{_LOOK}"
_INTRICATE = f"ページの構成が複雑なため、文字を読み取れませんでした。{_LOOK}"


def has_ocr() -> bool:
    """Return whether RapidOCR and the libraries that it needs are installed."""
    return all(map(find_spec, ("rapidocr", "onnxruntime", "cv2")))


def missing_extras() -> list[str]:
    """Return a user-facing warning for each optional component that is not installed: the OCR and the
    name dictionary.
    """
    lacks = [
        (has_ocr(), "文字認識が導入されていないため、スキャンしたページの文字は読み取れず、候補も表示されません。"),
        (lexicon.is_installed(), "人名・地名の辞書が導入されていないため、文中の氏名や住所の多くは候補になりません。"),
    ]
    return [sentence for is_there, sentence in lacks if not is_there]


def read_pages(
    content: bytes, numbers: Iterable[int], *, turns: Mapping[int, int] = MappingProxyType({}), ocr: bool = True
) -> Iterator[PageText]:
    """Yield the text of each of the numbered pages. Raises FileRefused.

    `turns` maps a page number to the clockwise rotation that makes its scan upright. A page that takes too long is
    yielded as unread, and the other pages are still read.
    """
    waiting = list(numbers)
    while waiting:
        work = partial(_read, numbers=list(waiting), turns=turns, ocr=ocr)
        try:
            for page in run_on_original(content, work, count=len(waiting), seconds=_SECONDS):
                del waiting[0]
                yield page
        except TooSlow:
            del waiting[:1]
            yield PageText([], "unread", _INTRICATE)


def _read(source: PageSource, numbers: Sequence[int], turns: Mapping[int, int], ocr: bool) -> Iterator[PageText]:
    from nerima_core.files.redaction.examination import UNREADABLE
    from nerima_core.files.redaction.glyphs import Font
    from nerima_core.files.redaction_engine.sources import PdfSource
    from nerima_core.files.redaction_engine.text_layer import TextLayer, text_layer

    fonts: dict[object, Font] = {}
    for number in numbers:
        source.size(number)
        layer = TextLayer()
        if isinstance(source, PdfSource):
            with suppress(*UNREADABLE):  # poppler may still draw it, and then it is read as a scan
                layer = text_layer(source, number, fonts)
        if layer.is_whole:
            yield _page(layer, [], "text")
        elif ocr and has_ocr():
            yield _read_with_ocr(source, number, turns.get(number, 0), layer)
        else:
            yield _page(layer, layer.recognised, "unread", _NO_OCR if ocr else _NOT_YET)


def _read_with_ocr(source: PageSource, number: int, turn: int, layer: TextLayer) -> PageText:
    """Run OCR on a page, and return the result merged with the page's visible PDF text.

    A scanner's hidden text layer is not trusted, and is used only if the OCR fails.
    """
    from nerima_core.files.redaction.examination import UNREADABLE
    from nerima_core.files.redaction_engine.sources import turn_picture
    from nerima_core.files.redaction_engine.text_layer import erase, is_blank

    size = source.size(number)
    try:
        from nerima_core.files.redaction_engine import ocr

        (drawn,) = source.draw([number], ocr.DPI * min(1.0, 1200 / max(size)), colour=False)
        picture, dots = drawn.copy(), drawn.width / size.width
        erase(picture, layer.shown, dots, 255)
        text = [turned(one.box, size, turn).scaled(dots, dots) for one in layer.shown]
        found = ocr.recognise(turn_picture(picture, turn), turn_picture(drawn, turn), text)
        is_legible = found.is_legible or is_blank(picture)
    except ImportError, FileNotFoundError:  # a library or a model is missing
        return _page(layer, layer.recognised, "unread", _NO_OCR)
    except UNREADABLE:
        return _page(layer, layer.recognised, "unread", _INTRICATE)

    def on_page(box: Box) -> Box:
        return unturned(box.scaled(1 / dots, 1 / dots), size, turn).within(size)

    read = [one._replace(box=on_page(one.box)) for one in found.characters]
    layer = replace(layer, rules=ocr.rules(picture, dots))
    page = _page(layer, read, "ocr") if is_legible else _page(layer, read or layer.recognised, "unread", _ILLEGIBLE)
    return replace(page, unread=[on_page(box) for box in sorted(found.unread, key=lambda box: box.top)])


def _page(layer: TextLayer, recognised: Sequence[Character], how: How, reason: str = "") -> PageText:
    characters = [*layer.shown, *(one._replace(line=-1 - one.line) for one in recognised)]
    return in_reading_order(PageText(characters, how, reason, list(layer.rules)))
