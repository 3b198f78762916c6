"""Search a document's pages for occurrences of given words."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from disclosures.models import Document, MarkState, Reading
from disclosures.redaction import storage
from disclosures.redaction.marks import Content, content_of, covers, hidden_words, marks_of, pages_of
from nerima_core.files.redaction_engine.characters import folded
from nerima_core.files.redaction_engine.geometry import Box
from nerima_core.files.redaction_engine.word_search import (
    READING_NOTE,
    matching_readings,
    near_matches,
    occurrences,
    with_readings,
)

_LETTER = 10  # points


class SearchMatch(NamedTuple):
    """One occurrence of the searched words on the page with id `page`.

    `is_hidden` means that it is already blacked out. `is_near` means that the OCR text differs slightly.
    """

    page: int
    content: Content
    is_hidden: bool
    is_near: bool = False

    @property
    def code(self) -> str:
        """A string that identifies the match in forms, built from its page and position."""
        box = self.content.boxes[0]
        return f"{self.page}:{box.left:.0f}:{box.top:.0f}{':near' if self.is_near else ''}"


def hits_in(document: Document, words: str) -> Iterator[SearchMatch]:
    """Yield the occurrences of `words` on the document's pages that go into the copy and have extracted text.

    A match includes the kana reading printed with it. Readings that occur alone are yielded afterwards.
    """
    black, pages = black_boxes(document), pages_of(document).filter(is_excluded=False)
    kana = {reading for word, reading in hidden_words(document.case) if folded(word) == folded(words)}
    listed: defaultdict[int, list[Box]] = defaultdict(list)
    for page, layout in storage.layouts_of(pages):
        kana |= matching_readings(layout, [words])
        for hit in occurrences(layout, words):
            boxes, reading = with_readings(layout, hit)
            kana.add(reading)
            listed[page.pk] += boxes
            content = Content(boxes, hit.text, hit.before, hit.after, reading and READING_NOTE.format(reading), reading)
            yield SearchMatch(page.pk, content, covers(black.get(page.pk, ()), boxes))
    for page, layout in storage.layouts_of(pages if any(kana) else ()):
        for hit in (hit for reading in sorted(kana) for hit in occurrences(layout, reading, is_reading=True)):
            if not covers(listed[page.pk], hit.boxes):
                listed[page.pk] += hit.boxes
                content = Content(hit.boxes, hit.text, hit.before, hit.after, "読み仮名")
                yield SearchMatch(page.pk, content, covers(black.get(page.pk, ()), hit.boxes))


def near_hits_in(document: Document, words: str) -> Iterator[SearchMatch]:
    """Yield the places on scanned pages that may be `words` misread by the OCR.

    Each match includes adjacent unread ink, which may be one of its characters.
    """
    black, pages = black_boxes(document), pages_of(document).filter(is_excluded=False)
    for page, layout in storage.layouts_of(pages.exclude(reading=Reading.TEXT)):
        for hit in near_matches(layout, words):
            boxes, reading = with_readings(layout, hit)
            boxes += [
                ink for ink in layout.page.unread if any(ink.grown(_LETTER).overlaps_box(box) for box in hit.boxes)
            ]
            content = Content(boxes, hit.text, hit.before, hit.after, reading and READING_NOTE.format(reading), reading)
            yield SearchMatch(page.pk, content, covers(black.get(page.pk, ()), boxes), is_near=True)


def black_boxes(document: Document) -> dict[int, Sequence[Box]]:
    """Return a dict from page id to the boxes that are blacked out on that page of the document."""
    found: dict[int, Sequence[Box]] = {}
    for mark in marks_of(document).filter(state=MarkState.ACCEPTED):
        found[mark.page_id] = [*found.get(mark.page_id, ()), *content_of(mark, document.case.key).boxes]
    return found
