"""覆われたもの: letters and pictures that nobody sees and everybody can take out, and annotations over them."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any
from urllib.parse import unquote

import pikepdf

from files.redaction.findings import Box, Finding, Hidden
from files.redaction.objects import is_hidden
from files.redaction.painting import Painted
from files.redaction.seeing import black_boxes, lost_pictures, words_of
from files.redaction.telling import folded, is_read

_HALF = 0.5  # a letter is under something when that much of it is
_WITHIN = 0.9  # a picture lies on another when that much of it does
_SMALLEST = 20.0  # square points; what is smaller is a dot or a rule
_EDGE = 15.0  # points, 5 mm: a scan that was put straight or fills the sheet may reach as far beyond it
# A link opens a page, a widget is a box of a form (its value is told apart), a pop-up belongs to its comment.
_HARMLESS = frozenset({"/Link", "/Widget", "/Popup"})


@dataclass(frozen=True)
class Sheet:
    """一枚: page `number` and what it paints, in this order."""

    number: int
    page: pikepdf.Page
    painted: Sequence[Painted]

    def findings(self) -> Iterator[Finding]:
        """What it hides."""
        yield from self._letters()
        if outside := len(self._words) - len(self._there):
            yield Finding(Hidden.OUTSIDE, f"紙の外に文字があります（{outside}文字）", self.number)
        yield from self._pictures()
        yield from self._annotations()
        yield from self._links()
        if "/Thumb" in self.page.obj:
            yield Finding(
                Hidden.THUMBNAIL, "縮小画像が付いています。墨塗り前の内容が含まれているおそれがあります", self.number
            )

    @property
    def text(self) -> str:
        """What everybody reads on it."""
        return "".join(one.text for one in self._there if one not in self._hidden)

    @cached_property
    def _words(self) -> list[Painted]:
        return [one for one in self.painted if one.text]

    @cached_property
    def _there(self) -> list[Painted]:
        """Letters that stand on what one sees of the sheet."""
        return [one for one in self._words if self._seen.shared(one.box) > 0]

    @cached_property
    def _hidden(self) -> frozenset[Painted]:
        """Those of them that nobody sees."""
        if all(one.is_unseen for one in self._there):  # a scan with its recognised words: nothing to look for
            return frozenset(self._there)
        words = words_of(self.page)
        return frozenset(one for one in self._there if one.is_unseen or words.hide(one))

    def _letters(self) -> Iterator[Finding]:
        """One finding for what lies under one thing, or stands together and is hidden in another way."""
        places: dict[Painted | int, list[Painted]] = defaultdict(list)
        read = 0
        for order, one in enumerate(self.painted):
            if one in self._hidden:
                places[self._cover(order) or read].append(one)
            elif one.text:
                read += 1
        for cover, letters in places.items():
            count = f"{len(letters)}文字"
            if isinstance(cover, int):
                kind, what = Hidden.UNSEEN, f"見えない文字があります（文字認識の結果、地と同じ色、透明など、{count}）"
            elif cover.is_image:
                kind, what = Hidden.UNDER_IMAGE, f"画像の下に文字が残っています（{count}）"
            else:
                kind, what = Hidden.UNDER_FILL, f"塗りつぶしの下に文字が残っています（{count}）"
            yield Finding(kind, what, self.number, _around(letters), self._seen.y1)

    def _cover(self, order: int) -> Painted | None:
        """What was painted over a letter."""
        letter = self.painted[order]
        if letter.is_unseen:
            return None
        covers = (one for one in self._covers if one[0] > order)
        return next((cover for _, cover in covers if cover.box.shared(letter.box) >= _HALF), None)

    @cached_property
    def _covers(self) -> list[tuple[int, Painted]]:
        return [(order, one) for order, one in enumerate(self.painted) if one.covers and one.box.area >= _SMALLEST]

    def _pictures(self) -> Iterator[Finding]:
        pictures = [one for one in self.painted if one.is_image]
        if not pictures:
            return
        lost = [] if self._is_one_picture() else [box for box in lost_pictures(self.page) if box.area >= _SMALLEST]
        lost += [one.box for one in pictures if not self._seen.holds(one.box, _EDGE)]
        # All pictures are drawn alike: one that lies on another is told by its place.
        solid = [one.box for one in pictures if one.is_solid]
        lost += [
            over for order, over in enumerate(solid) if any(below.shared(over) >= _WITHIN for below in solid[:order])
        ]
        for box in lost:
            what = "画像の見えない部分が、そのまま残っています（墨塗りの下、切り取った外側など）"
            yield Finding(Hidden.IMAGE, what, self.number, box, self._seen.y1)

    def _is_one_picture(self) -> bool:
        """A plain scan: nothing can cover or clip it, so it need not be drawn."""
        operators = [str(one.operator) for one in pikepdf.parse_content_stream(self.page)]
        objects = list(self.page.resources.get("/XObject", {}).values())
        is_image = len(objects) == 1 and objects[0].get("/Subtype") == "/Image"
        return (
            is_image and len(self.painted) == 1 and self.painted[0].is_solid and {*operators} <= {"q", "Q", "cm", "Do"}
        )

    def _links(self) -> Iterator[Finding]:
        """A link's address may differ from its words, but it must hang on something that is left to be seen."""
        links = [(one, _address(one)) for one in self.page.obj.get("/Annots", []) if one.get("/Subtype") == "/Link"]
        unread = [(one, address) for one, address in links if address and not is_read(address, folded(self.text))]
        if not unread:
            return
        is_blacked_out = black_boxes(self.page)
        shown = [one for one in self.painted if (one.text and one not in self._hidden) or one.is_image]
        for link, address in unread:
            box = _placed(self.page, link["/Rect"])
            hangs = any(max(box.shared(one.box), one.box.shared(box)) >= _HALF for one in shown)
            if not hangs or is_hidden(link) or "@" in address or is_blacked_out(box):
                what = "ページに表示されていないリンク先（URL・メールアドレス）が残っています"
                yield Finding(Hidden.LINK, what, self.number, box, self._seen.y1)

    def _annotations(self) -> Iterator[Finding]:
        for annotation in self.page.obj.get("/Annots", []):
            subtype = str(annotation.get("/Subtype", ""))
            if subtype == "/FileAttachment":
                yield Finding(Hidden.ATTACHMENT, "添付ファイルの注釈があります", self.number)
            elif subtype not in _HARMLESS:
                box = _placed(self.page, annotation["/Rect"])
                below = [one for one in self._words if box.shared(one.box) >= _HALF]
                if below:
                    what = f"注釈の下に文字が残っています（{len(below)}文字）。墨塗りが確定していません"
                    yield Finding(Hidden.UNDER_ANNOTATION, what, self.number, _around(below), self._seen.y1)
                else:
                    what = "注釈があります。削除するか、紙面に統合してください"
                    yield Finding(Hidden.ANNOTATION, what, self.number, box, self._seen.y1)

    @cached_property
    def _seen(self) -> Box:
        """What one sees of the sheet."""
        return _placed(self.page, self.page.cropbox)


def _address(link: Any) -> str:
    """Where a link leads outside of the document, as a page would spell it."""
    action = link.get("/A")
    uri = str(action.get("/URI", "")) if isinstance(action, pikepdf.Dictionary) else ""
    return unquote(re.sub(r"^(https?://|mailto:|tel:)", "", uri))


def _around(items: Iterable[Painted]) -> Box:
    first, *others = [item.box for item in items]
    for other in others:
        first = first.around(other)
    return first


def _placed(page: pikepdf.Page, rectangle: Iterable[Any]) -> Box:
    """A rectangle of a page as its letters are placed: on the sheet as it is read, from the lower left corner."""
    left, bottom, right, top = _sides(page.mediabox)
    x0, y0, x1, y1 = _sides(rectangle)
    box = Box(x0 - left, y0 - bottom, x1 - left, y1 - bottom)
    width, height = right - left, top - bottom
    for _ in range(page.rotation // 90 % 4):
        box = Box(box.y0, width - box.x1, box.y1, width - box.x0)
        width, height = height, width
    return box


def _sides(rectangle: Iterable[Any]) -> tuple[float, float, float, float]:
    """Of two corners, whichever they are."""
    x0, y0, x1, y1 = map(float, rectangle)
    return min(x0, x1), min(y0, y1), max(x0, x1), max(y0, y1)
