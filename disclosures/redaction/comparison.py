"""Compare a redacted copy with its original (原本との照合) to find withheld words left legible and lost content.

Pixels are compared once, when the copy is rendered (`files.redaction_engine.burn_in`), and the result is stored on the
copy. Withheld words are searched for at every check, so a mark in another document takes effect at once without
rendering again.
"""

import json
from collections.abc import Collection, Iterator, Mapping, Sequence
from hashlib import sha256
from typing import NamedTuple

from disclosures.models import Copy, CopyState, OriginalPage
from disclosures.redaction import storage
from disclosures.redaction.marks import MM, Content, core, covers, hidden_words, own_words, pages_of, size_of
from disclosures.redaction.search import black_boxes
from nerima_core.files.redaction_engine.burn_in import PageComparison
from nerima_core.files.redaction_engine.characters import PageText, folded
from nerima_core.files.redaction_engine.geometry import Box, bounding_box, turned
from nerima_core.files.redaction_engine.indirect_matches import Mentions
from nerima_core.files.redaction_engine.layout import Layout
from nerima_core.files.redaction_engine.names import is_name_shaped
from nerima_core.files.redaction_engine.signatures import uncovered_parts
from nerima_core.files.redaction_engine.suggestions import SuggestionKind
from nerima_core.files.redaction_engine.word_search import (
    LONGEST_WORD,
    Hit,
    matching_readings,
    near_matches,
    occurrences,
    readings,
)

_OCR_MARGIN = 0.2  # share of an OCR character's box, per side, that may contain a neighbour or a ruled line
_IN_LINE, _BESIDE = 50 * MM, 10 * MM  # distance from a name to its seal: along its line, and in any direction
_SHORTEST_NEAR = 4  # minimum length for near matches; shorter words match too many others
LEAKS = {
    "word": "墨塗りした語句が残っています",
    "reading": "墨塗りした語句の読み仮名が残っています",
    "mention": "墨塗りした氏名の一部、または墨塗りした語句の別の表記が残っています",
    "near": "墨塗りした語句と1文字だけ異なる箇所があります（読み誤りの可能性）",
    "character": "墨塗りから、文字の一部がはみ出しています",
    "signature": "署名や氏名の一部だけを墨塗りしている可能性があります",
}
_OF_BOXES = ("character", "signature")  # these depend only on the copy's own boxes, not on the withheld words
INK = "ink"
_UNREAD = {INK: "墨塗りや墨塗りした語句の近くに、読み取れない記載があります（印影・署名の可能性）"}
UNDRAWN = {
    "note": "注釈の本文が、写しに表示されません",
    "field": "入力欄の値が、写しに表示されません",
    "glyph": "フォントがない文字が、写しに正しく表示されません（〓は、フォントを埋め込んだ原本が必要です）",
    "layer": "非表示のレイヤーや注釈の内容が、写しに表示されません",
}
_LOSSES = {
    "vanished": "原本の文字や印影が、写しで消えています。写しの色を「自動」にしてください",
    "blackened": "墨塗りしていない部分が、写しで黒くなっています。写しの色を「自動」にしてください",
    "attachment": "PDFの添付ファイルは、写しに含まれません。開示するときは、取り出して原本として添付してください",
    "unexamined": "注釈やレイヤーの有無を確認できません。原本をダウンロードして確認してください",
}


class Finding(NamedTuple):
    """A possible leak or loss of content, found by comparing a redacted copy with its original.

    `page` is the page's primary key and `number` its page number in the copy. A `reason` means that the finding is
    accepted as it is.
    """

    page: int
    number: int
    kind: str
    content: Content
    place: str = ""  # a description of the position on the page as the copy shows it
    reason: str = ""

    @property
    def code(self) -> str:
        """A short hash that identifies the finding in forms."""
        return sha256(repr(self[:4]).encode()).hexdigest()[:16]

    @property
    def label(self) -> str:
        """The message that tells the user what kind of problem was found in the redacted copy."""
        return (LEAKS | _UNREAD | UNDRAWN | _LOSSES)[self.kind]

    @property
    def can_be_covered(self) -> bool:
        """Whether this problem in a redacted copy is unresolved and can be fixed by drawing a black box over it."""
        return self.kind in ("word", "reading", "mention", "near", "signature", INK) and not self.reason

    @property
    def fits_added_page(self) -> bool:
        """Whether this is text that the redacted copy could not render, and that an attached page (別紙) could show."""
        return self.kind in UNDRAWN and bool(self.content.text.strip("〓"))


class Confirmation(NamedTuple):
    """A user's decision, with its reason, that a possible leak or loss found in a redacted copy is acceptable.

    `original` is the id of the attached page (別紙) that discloses the content, if any. The decision lapses without
    that page.
    """

    page: int
    kind: str
    boxes: Sequence[Box]
    text: str
    reason: str
    original: int | None = None

    def settles(self, finding: Finding) -> bool:
        """Return whether this acceptance by a user applies to `finding`, a possible leak or loss in a redacted copy.

        For a leaked word, it applies only to the accepted characters.
        """
        is_same = (
            finding.kind in LEAKS
            if self.kind in LEAKS
            else (self.kind, self.text) == (finding.kind, finding.content.text)
        )
        return is_same and self.page == finding.page and covers(self.boxes, finding.content.boxes)


def confirmations_of(copy: Copy) -> list[Confirmation]:
    """Return the users' decisions to accept possible leaks or losses in a redacted copy.

    They include those carried over from the copy's earlier versions.
    """
    rows = json.loads(copy.opened("confirmations") or "[]")
    return [Confirmation(page, kind, [Box(*box) for box in boxes], *rest) for page, kind, boxes, *rest in rows]


def compared_pages(copy: Copy) -> dict[int, PageComparison]:
    """Return a dict from page id to the stored result of the pixel comparison, in the copy's page order.

    A copy of an earlier release has no result, and gets the document's current black boxes instead.
    """
    if not copy.comparison:
        black, pages = black_boxes(copy.document), pages_of(copy.document).filter(is_excluded=False)
        return {page.pk: PageComparison("auto", black.get(page.pk, ())) for page in pages}
    return {
        int(pk): PageComparison(
            tone, [Box(*box) for box in black], [(kind, Box(*box), text) for kind, box, text in faults]
        )
        for pk, (tone, black, faults) in json.loads(copy.opened("comparison")).items()
    }


def findings_of(copy: Copy, words: Collection[tuple[str, str]] | None = None) -> list[Finding]:
    """Return the possible leaks and losses of content in a redacted copy, in page order, including accepted ones.

    If `words` (pairs of word and kana reading) is given, search only for these, and omit lost content and badly placed
    boxes.
    """
    compared = compared_pages(copy)
    pages = OriginalPage.objects.in_bulk(compared)
    numbers = {pk: number for number, pk in enumerate(compared, 1)}
    found = list(_pixel_findings(compared)) if words is None else []
    hidden = hidden_words(copy.case) if words is None else words
    wanted, kana = (sorted({one[at] for one in hidden}, key=lambda text: (-len(text), text)) for at in (0, 1))
    mentions = Mentions(wanted, kana, own_words(copy.case))
    for page, layout in storage.layouts_of(pages[pk] for pk in compared if pk in pages):
        left = left_legible(layout, compared[page.pk].black, wanted, kana, mentions)
        for kind, content in left:
            if words is None or kind not in _OF_BOXES:
                found.append(Finding(page.pk, numbers[page.pk], kind, content))
    originals = {None, *(page.original_id for page in pages.values())}
    confirmed = [one for one in confirmations_of(copy) if one.original in originals]
    # For a copy of an earlier release, without a comparison, the approver was shown these words.
    told = json.loads(copy.opened("visible_words") or "[]") if copy.state == CopyState.APPROVED else []

    def reason(finding: Finding) -> str:
        if [finding.page, finding.content.text] in [[page, text] for page, _, text, _ in told]:
            return "写しの承認の際に確認済み"
        return next((one.reason for one in reversed(confirmed) if one.settles(finding)), finding.reason)

    def place(finding: Finding) -> str:
        page = pages[finding.page]
        box = turned(bounding_box(finding.content.boxes), size_of(page), page.turn)
        return (
            "全体"
            if finding.content.boxes[0] == (0, 0, *size_of(page))
            else f"左から{box.left / MM:.0f}mm・上から{box.top / MM:.0f}mm"
        )

    return sorted((one._replace(place=place(one), reason=reason(one)) for one in found), key=lambda one: one.number)


def _pixel_findings(compared: Mapping[int, PageComparison]) -> Iterator[Finding]:
    """Yield a Finding for each problem recorded when a redacted copy's pixels were compared with the original's.

    An unrendered PDF annotation or field under a black box counts as withheld on that box's legal ground, and so is
    marked as accepted.
    """
    for number, (pk, page) in enumerate(compared.items(), 1):
        for kind, box, text in page.faults:
            is_withheld = kind in UNDRAWN and covers(page.black, [box])
            yield Finding(pk, number, kind, Content([box], text), reason="墨塗りにより不開示" if is_withheld else "")


def left_legible(
    layout: Layout,
    black: Sequence[Box],
    words: Sequence[str],
    kana: Sequence[str] = (),
    mentions: Mentions | None = None,
) -> Iterator[tuple[str, Content]]:
    """Yield (kind, content) for each place on a page where withheld content may be legible despite the `black` boxes.

    A match whose legible characters were all reported already is skipped, so pass `words` longest first. `kana` has
    readings of the words that are known from elsewhere.
    """
    text, told = layout.page, set[int]()
    mentions = mentions or Mentions(words, kana)
    mentioned = mentions.on(layout)
    letters = {letter for letter in map(folded, words) if len(letter) == 1}  # one letter counts only as a name
    words = [word for word in words if len(folded(word)) <= LONGEST_WORD]
    hits = [("word", hit) for word in words if folded(word) not in letters for hit in occurrences(layout, word)]
    hits += [("word", hit) for hit in mentioned if folded(hit.text) in letters]
    hits += [("reading", one) for _, hit in hits if "@" not in hit.text for one in readings(layout, hit)]
    for one in (*kana, *sorted(matching_readings(layout, words), reverse=True)):
        hits += [("reading", hit) for hit in occurrences(layout, one, is_reading=True)]
    hits += [("near", hit) for hit in _misread(layout, words, mentions.own)]
    hits += [("mention", hit) for hit in mentioned]
    for kind, hit in hits:
        places = [at for at in hit.places if text.characters[at].text != "・"]  # may be dust on a scan
        legible = [at for at in places if not covers(black, [text.characters[at].box])]
        if not told.issuperset(legible):
            told.update(legible)
            yield kind, Content(text.boxes(legible), hit.text, hit.before, hit.after)
    under = (at for at, one in enumerate(text.characters) if any(map(one.box.overlaps_box, black)) and at not in told)
    under = (at for at in under if any(box.holds(*text.characters[at].box.middle) for box in black))
    if cut := [at for at in under if not covers(black, [text.characters[at].box])]:
        yield "character", Content(text.boxes(cut), "".join(text.characters[at].text for at in cut))
    for rest in uncovered_parts(layout, black):
        if not told.issuperset(rest.places):
            yield "signature", Content(rest.boxes, rest.text, rest.before, rest.after)
    withheld = [*black, *(box for _, hit in hits for box in hit.boxes)]
    for ink in text.unread:
        if any(_is_beside(ink, box) for box in withheld) and not covers(black, [ink]):
            yield INK, Content([ink], kind=str(SuggestionKind.INK.label))


def _misread(layout: Layout, words: Sequence[str], own: Collection[str]) -> Iterator[Hit]:
    """Yield near matches of the withheld names on a page, which may be OCR errors.

    The requester's own words (`own`) are skipped, because their name may differ from a relative's by one letter.
    """
    for word in map(folded, words):
        if len(word) >= _SHORTEST_NEAR and is_name_shaped(word):
            yield from (hit for hit in near_matches(layout, word) if folded(hit.text) not in own)


def _is_beside(ink: Box, box: Box) -> bool:
    x, y = (_IN_LINE, 0.0) if box.width >= box.height else (0.0, _IN_LINE)
    line = Box(box.left - x, box.top - y, box.right + x, box.bottom + y)
    return ink.overlaps_box(line) or ink.overlaps_box(box.grown(_BESIDE))


def touched_characters(text: PageText, boxes: Sequence[Box]) -> list[tuple[Box, Box]]:
    """Return the characters and unrecognized ink that redaction `boxes` touch but do not cover, for a pixel check.

    Each item is a pair: its box, and the inner part of that box that no neighbour reaches.
    """
    share = 0 if text.how == "text" else _OCR_MARGIN

    def own(box: Box) -> Box:
        x, y = share * box.width, share * box.height
        return Box(box.left + x, box.top + y, box.right - x, box.bottom - y)

    met = (one.box for one in text.characters if any(map(one.box.overlaps_box, boxes)))
    ink = [(box, core(box)) for box in text.unread if any(map(box.overlaps_box, boxes))]
    return [one for one in (*((box, own(core(box))) for box in met), *ink) if not covers(boxes, [one[0]])]
