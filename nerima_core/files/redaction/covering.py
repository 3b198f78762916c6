"""覆われたもの: letters, drawings and pictures that nobody sees and everybody can take out."""

import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import pairwise
from typing import Any
from urllib.parse import unquote

import pikepdf
from PIL import Image, ImageChops

from nerima_core.files.redaction import faint_content, rasters, scans
from nerima_core.files.redaction.canvas import MARGIN, Canvas
from nerima_core.files.redaction.findings import Box, Finding, Hidden
from nerima_core.files.redaction.interpreter import Painting
from nerima_core.files.redaction.marks import Mark, MarkKind, Piece, bounds_of_pieces, transformed
from nerima_core.files.redaction.objects import is_hidden
from nerima_core.files.redaction.shadows import is_decoration
from nerima_core.files.redaction.telling import folded, has_unread_words, is_read
from nerima_core.files.redaction.visibility import Visibility

_UNEVEN_BAR = "画像の中の墨塗りに濃淡あり。文字が透けていれば塗り直しが必要"
_RINGING = 3.0  # points: so far JPEG spreads a stroke
_HALF = 0.5  # a letter is under something when that much of it is
_ANCHOR = 1.5  # points
_WHOLE = 0.8  # of the sheet: a scan
_SMALLEST = 20.0  # square points; what is smaller is a dot or a rule
_SHRUNK, _PIXELS = 9.0, 20_000  # points: nobody sees what so many pixels show in 3 mm
# A link opens a page, a widget is a box of a form (its value is told apart), a pop-up belongs to its comment.
_HARMLESS = frozenset({"/Link", "/Widget", "/Popup"})
_WEB = re.compile(r"https?://[^/]+\.[a-z]{2,}([:/?#].*)?", re.IGNORECASE)  # no file, and no bare host
_STOPS = frozenset(".,:．，：、。・･､｡ﾞﾟ゛゜)）」")
_ENCLOSING = frozenset("○◯〇□△◇◎_＿-－‐―—─=＝￣‾/／.,、。・ﾞﾟ゛゜")  # a letter is read in spite of these


@dataclass(frozen=True)
class Sheet:
    """一枚: page `number` and what it paints."""

    number: int
    page: pikepdf.Page
    painting: Painting

    def findings(self) -> Iterator[Finding]:
        """What it hides."""
        yield from self._letters()
        if outside := len(self._words) - len(self._there):
            yield Finding(Hidden.OUTSIDE, f"紙の外に文字があります（{outside}文字）", self.number)
        yield from self._pictures()
        for box in self._visibility.drawings:
            yield self._at(box, Hidden.DRAWING, "見えない図形が残っています（図形化された文字、手書き、コードなど）")
        yield from self._doubts()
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

    def erase_traces(self, picture: Image.Image) -> None:
        """Take what is left of its hidden content out of its colour `picture`."""
        faint_content.erase(picture, self._seen, [*self._letter_traces(), *self._other_traces()])

    def _letter_traces(self) -> Iterator[faint_content.Trace]:
        painted = self._hidden - self._unpainted
        for letter in self._there:
            if letter in painted and (letter in self._visibility.faint_letters or not self._cover(letter)):
                # The wider place may have another ground than the letter, where a bar fits it closely.
                for box in (letter.box, letter.box.grown(_RINGING)):
                    yield box, Image.new("L", (1, 1), 255)

    def _other_traces(self) -> Iterator[faint_content.Trace]:
        for mask in self._visibility.traces:
            found = Image.new("L", mask.size)
            for box in (*self._visibility.drawings, *self._visibility.images):
                found.paste(255, self._canvas.place(box))
            for place, patch in rasters.patches(rasters.dilated(ImageChops.darker(mask, found), 3)):
                yield self._canvas.box_at(place), patch

    def _at(self, box: Box | None, kind: Hidden, what: str) -> Finding:
        return Finding(kind, what, self.number, box, self._seen.y1)

    @cached_property
    def _canvas(self) -> Canvas:
        return Canvas(self.painting, self._seen)

    @cached_property
    def _visibility(self) -> Visibility:
        return Visibility(self._canvas)

    @cached_property
    def _words(self) -> list[Piece]:
        return [one for mark in self.painting.marks for one in mark.pieces if one.text]

    @cached_property
    def _images(self) -> list[Mark]:
        return [one for one in self.painting.marks if one.image is not None]

    @cached_property
    def _there(self) -> list[Piece]:
        """Letters that stand on what one sees of the sheet."""
        seen = self._seen
        return [one for one in self._words if seen.holds(one.box, 0) or seen.shared(one.box) > 0]

    @cached_property
    def _unpainted(self) -> set[Piece]:
        return {one for mark in self.painting.marks if mark.kind is MarkKind.INVISIBLE_TEXT for one in mark.pieces}

    @cached_property
    def _hidden(self) -> set[Piece]:
        """Those of them that nobody sees, other than the recognised words that a scan shows."""
        unseen = self._visibility.letters | self._unpainted
        read: dict[str, list[Box]] = defaultdict(list)
        for one in self._there if unseen else ():
            if one not in unseen:
                read[one.text].append(one.box)
        # A copy of a letter that is read at the same place is its shadow.
        hidden = [
            one for one in self._there if one in unseen and all(box.shared(one.box) < _HALF for box in read[one.text])
        ]
        recognised = [one for one in hidden if self._may_be_recognised(one)]
        return set(hidden) - (scans.letters_on_ink(self._canvas, recognised) if recognised else set())

    def _may_be_recognised(self, letter: Piece) -> bool:
        """Scanners write their words without paint, or put the whole scan over them."""
        images = (mark.pieces[0] for mark in self._images)
        if letter in self._unpainted:
            return any(image.box.shared(letter.box) for image in images)
        return any(image.order > letter.order and image.box.shared(self._seen) >= _WHOLE for image in images)

    def _letters(self) -> Iterator[Finding]:
        """One finding for what lies under one thing, or stands together and is hidden in another way."""
        places: dict[Mark | int, list[Piece]] = defaultdict(list)
        read = 0
        for one in self._words:
            if one in self._hidden:
                places[self._cover(one) or read].append(one)
            else:
                read += 1
        for cover, letters in places.items():
            if self._is_touched_stop(letters) or _is_footnote_anchor(letters):
                continue
            count = f"{len(letters)}文字"
            if isinstance(cover, int):
                kind = Hidden.UNSEEN
                what = f"見えない文字があります（文字認識の結果、地と同じ色、透明など、{count}）"
            elif cover.is_annotation:
                kind, what = Hidden.UNDER_ANNOTATION, f"入力欄やリンクの下に文字が残っています（{count}）"
            elif cover.image is not None:
                kind, what = Hidden.UNDER_IMAGE, f"画像の下に文字が残っています（{count}）"
            else:
                kind, what = Hidden.UNDER_FILL, f"塗りつぶしの下に文字が残っています（{count}）"
            yield self._at(bounds_of_pieces(letters), kind, what)

    def _is_touched_stop(self, letters: list[Piece]) -> bool:
        """A ring, a rule or the next letter is enough to hide a full stop between letters that are read."""
        if any(letter.text not in _STOPS for letter in letters):
            return False
        neighbours = pairwise(self._words)
        after_read = {letter for before, letter in neighbours if before not in self._hidden}
        return after_read.issuperset(letters)

    def _cover(self, letter: Piece) -> Mark | None:
        """What was painted over a letter."""
        if letter in self._unpainted:
            return None
        over = (one for one in self._covers if one.order > letter.order and one.box.shared(letter.box) >= _HALF)
        return next((self.painting.marks[one.order] for one in over), None)

    @cached_property
    def _covers(self) -> list[Piece]:
        pieces = (one for mark in self.painting.marks if mark.is_area for one in mark.pieces)
        return [one for one in pieces if one.box.area >= _SMALLEST]

    def _pictures(self) -> Iterator[Finding]:
        overhanging = (mark for mark in self._images if not self._seen.holds(mark.pieces[0].box, MARGIN))
        beyond = [mark.pieces[0].box for mark in overhanging if not is_decoration(self._canvas, mark)]
        lost = [box for box in self._visibility.images if not any(one.shared(box) >= _HALF for one in beyond)]
        for box in lost + beyond:
            what = "画像の見えない部分が、そのまま残っています（墨塗りの下、切り取った外側など）"
            yield self._at(box, Hidden.IMAGE, what)

    def _doubts(self) -> Iterator[Finding]:
        """What may hide something, though the check cannot tell."""
        doubts: list[tuple[Box | None, str]] = [(box, "重なりや配置が複雑") for box in self._visibility.unclear]
        if self.painting.is_unclear or any(map(scans.may_hold_writing, self.painting.placeless_images)):
            doubts.append((None, "模様やマスクの中の文字・画像、または解釈できない描画"))
        if len(overprinted := self._overprinted()) > 1:
            doubts.append((bounds_of_pieces(overprinted), "文字の上に別の文字"))
        for mark in self._images:
            box = mark.pieces[0].box
            if box.longest < _SHRUNK and mark.image.Width * mark.image.Height > _PIXELS:
                doubts.append((box, "極端に縮小された画像"))
            elif mark.kind is MarkKind.IMAGE and not mark.unmasked and scans.shows_through(mark.image, box):
                doubts.append((None, _UNEVEN_BAR))
        for place, cause in doubts:
            finding = self._at(place, Hidden.UNJUDGED, f"隠れた内容の有無を判定できません（{cause}）")
            yield replace(finding, is_uneven_bar=cause is _UNEVEN_BAR)

    def _overprinted(self) -> set[Piece]:
        """Letters with others of their size typed over them: both are seen, and neither is read."""
        return {
            under
            for under, over, share in self._visibility.overlaps.get(MarkKind.TEXT, ())
            if share >= 0.7 and under.is_upright and over.is_upright and over.size <= 2 * under.size <= 4 * over.size
            if under.text.isalnum() and not {under.text, over.text} & _ENCLOSING and not {under, over} & self._hidden
        }

    def _links(self) -> Iterator[Finding]:
        """Only a web address may differ from its words, and it must hang on something that is left to be seen."""
        links = [(one, _address(one)) for one in self.page.obj.get("/Annots", []) if one.get("/Subtype") == "/Link"]
        unread = [(one, address) for one, address in links if address and not is_read(address, folded(self.text))]
        if not unread:
            return
        marks = (mark for mark in self.painting.marks if mark.kind is not MarkKind.PLAIN)
        shown = [one for mark in marks for one in mark.pieces if one not in self._hidden]
        for link, address in unread:
            box = transformed(self.painting.matrix, link["/Rect"])
            hangs = any(max(box.shared(one.box), one.box.shared(box)) >= _HALF for one in shown)
            is_blacked_out = self._visibility.black.crop(self._canvas.place(box.grown(-2))).getbbox()
            is_plain = _WEB.fullmatch(str(link.A.URI)) and not has_unread_words(address, folded(self.text))
            if not hangs or is_hidden(link) or not is_plain or "@" in address or is_blacked_out:
                what = "ページに表示されていないリンク先（URL・メールアドレス・ファイルの場所）が残っています"
                yield Finding(Hidden.LINK, what, self.number, box, self._seen.y1)

    def _annotations(self) -> Iterator[Finding]:
        for annotation in self.page.obj.get("/Annots", []):
            subtype = str(annotation.get("/Subtype", ""))
            if subtype == "/FileAttachment":
                yield Finding(Hidden.ATTACHMENT, "添付ファイルの注釈があります", self.number)
            elif subtype not in _HARMLESS:
                box = transformed(self.painting.matrix, annotation["/Rect"])
                below = [one for one in self._words if box.shared(one.box) >= _HALF]
                if below:
                    what = f"注釈の下に文字が残っています（{len(below)}文字）。墨塗りが確定していません"
                    yield Finding(Hidden.UNDER_ANNOTATION, what, self.number, bounds_of_pieces(below), self._seen.y1)
                else:
                    what = "注釈があります。削除するか、紙面に統合してください"
                    yield Finding(Hidden.ANNOTATION, what, self.number, box, self._seen.y1)

    @cached_property
    def _seen(self) -> Box:
        """What one sees of the sheet."""
        crop, media = (transformed(self.painting.matrix, box) for box in (self.page.cropbox, self.page.mediabox))
        return crop.within(media) if crop.shared(media) else media


def _is_footnote_anchor(letters: list[Piece]) -> bool:
    """Acrobat's add-in for Word writes a tiny 0F, 1F and so on before each footnote's number."""
    text = "".join(letter.text for letter in letters)
    return all(letter.size < _ANCHOR for letter in letters) and bool(re.fullmatch(r"\d{1,3}F", text))


def _address(link: Any) -> str:
    """Where a link leads outside of the document, as a page would spell it."""
    action = link.get("/A")
    uri = str(action.get("/URI", "")) if isinstance(action, pikepdf.Dictionary) else ""
    return unquote(re.sub(r"^(https?://|mailto:|tel:)", "", uri))
