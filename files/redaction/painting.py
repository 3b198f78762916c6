"""ページに描かれるもの: letters, fillings and pictures of a PDF in the order in which they are painted."""

import logging
from collections.abc import Iterator
from dataclasses import dataclass
from io import BytesIO
from typing import Any

from pdfminer.converter import PDFPageAggregator
from pdfminer.layout import LTChar, LTComponent, LTContainer, LTCurve, LTImage
from pdfminer.pdfinterp import PDFPageInterpreter, PDFResourceManager
from pdfminer.pdfpage import PDFPage
from pdfminer.psexceptions import PSException

from files.redaction.findings import Box

# What it cannot draw it tells in its log, with words of the page: they are nobody's business there.
logging.getLogger("pdfminer").setLevel(logging.CRITICAL)
_UNSEEN = (3, 7)  # text rendering modes that paint nothing
_MASKS = ("SMask", "Mask", "ImageMask", "IM")


@dataclass(frozen=True)
class Painted:
    """描かれたもの: a letter (`text`, maybe an unseen one), a filling, or a picture."""

    box: Box
    text: str = ""
    is_unseen: bool = False
    is_image: bool = False
    is_solid: bool = False  # a picture without any mask

    @property
    def covers(self) -> bool:
        """Whether it hides what was painted before it."""
        return not self.text


class _Device(PDFPageAggregator):
    """Keeps with each letter whether it is painted at all."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.unseen: set[tuple[int, int]] = set()  # by container and place in it
        self._is_unseen = False

    def render_string(self, textstate: Any, *args: Any) -> None:
        """The letters of one operator; the mode is that of all of them."""
        self._is_unseen = textstate.render in _UNSEEN
        super().render_string(textstate, *args)

    def render_char(self, *args: Any) -> float:
        """One letter, as the last of what is painted."""
        width: float = super().render_char(*args)
        if self._is_unseen:
            self.unseen.add((id(self.cur_item), len(self.cur_item) - 1))
        return width


def pages_of(content: bytes) -> Iterator[list[Painted]]:
    """What each page paints. Raises ValueError for a page that cannot be read."""
    resources = PDFResourceManager()
    try:
        for page in PDFPage.get_pages(BytesIO(content), check_extractable=False):
            device = _Device(resources, laparams=None)
            PDFPageInterpreter(resources, device).process_page(page)
            yield list(_flat(device.get_result(), device.unseen))
    except PSException as refusal:
        raise ValueError(str(refusal)) from refusal


def _flat(container: LTContainer, unseen: set[tuple[int, int]]) -> Iterator[Painted]:
    for place, item in enumerate(container):
        if isinstance(item, LTContainer):
            yield from _flat(item, unseen)
        elif isinstance(item, LTChar):
            if item.get_text().strip():
                yield Painted(_box(item), item.get_text(), (id(container), place) in unseen)
        elif isinstance(item, LTImage):
            is_masked = any(item.stream.get_any((key,)) for key in _MASKS)
            yield Painted(_box(item), is_image=True, is_solid=not is_masked)
        elif isinstance(item, LTCurve) and item.fill:
            yield Painted(_box(item))


def _box(item: LTComponent) -> Box:
    return Box(item.x0, item.y0, item.x1, item.y1)
