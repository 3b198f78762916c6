"""Where the same words stand in a document."""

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
    near_matches,
    occurrences,
    spoken,
    with_readings,
)

_LETTER = 10  # points


class SearchMatch(NamedTuple):
    """One place of the words, on the page with the key `page`. `is_near`: it was read a little differently."""

    page: int
    content: Content
    is_hidden: bool
    is_near: bool = False

    @property
    def code(self) -> str:
        """What a form knows it by."""
        box = self.content.boxes[0]
        return f"{self.page}:{box.left:.0f}:{box.top:.0f}{':near' if self.is_near else ''}"


def hits_in(document: Document, words: str) -> Iterator[SearchMatch]:
    """On the pages that go into the copy and could be read. A place includes its reading; then follow lone readings."""
    black, pages = black_boxes(document), pages_of(document).filter(is_excluded=False)
    kana = {reading for word, reading in hidden_words(document.case) if folded(word) == folded(words)}
    listed: defaultdict[int, list[Box]] = defaultdict(list)
    for page, layout in storage.layouts_of(pages):
        kana |= spoken(layout, [words])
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
    """The places on scans that may be the words, misread. Each includes the unread ink on it, which may be a letter."""
    black, pages = black_boxes(document), pages_of(document).filter(is_excluded=False)
    for page, layout in storage.layouts_of(pages.exclude(reading=Reading.TEXT)):
        for hit in near_matches(layout, words):
            boxes, reading = with_readings(layout, hit)
            boxes += [ink for ink in layout.page.unread if any(ink.grown(_LETTER).meets(box) for box in hit.boxes)]
            content = Content(boxes, hit.text, hit.before, hit.after, reading and READING_NOTE.format(reading), reading)
            yield SearchMatch(page.pk, content, covers(black.get(page.pk, ()), boxes), is_near=True)


def black_boxes(document: Document) -> dict[int, Sequence[Box]]:
    """By the key of the page."""
    found: dict[int, Sequence[Box]] = {}
    for mark in marks_of(document).filter(state=MarkState.ACCEPTED):
        found[mark.page_id] = [*found.get(mark.page_id, ()), *content_of(mark, document.case.key).boxes]
    return found
