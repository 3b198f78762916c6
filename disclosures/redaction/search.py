"""Where the same words stand in a document."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from disclosures.models import Document, MarkState
from disclosures.redaction import storage
from disclosures.redaction.marks import Content, content_of, covers, hidden_words, marks_of, pages_of
from files.blackout.characters import folded
from files.blackout.geometry import Box
from files.blackout.words import READING_NOTE, occurrences, spoken, with_readings


class Found(NamedTuple):
    """One place of the words, on the page with the key `page`."""

    page: int
    content: Content
    is_hidden: bool

    @property
    def code(self) -> str:
        """What a form knows it by."""
        box = self.content.boxes[0]
        return f"{self.page}:{box.left:.0f}:{box.top:.0f}"


def hits_in(document: Document, words: str) -> Iterator[Found]:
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
            yield Found(page.pk, content, covers(black.get(page.pk, ()), boxes))
    for page, layout in storage.layouts_of(pages if any(kana) else ()):
        for hit in (hit for reading in sorted(kana) for hit in occurrences(layout, reading, is_reading=True)):
            if not covers(listed[page.pk], hit.boxes):
                listed[page.pk] += hit.boxes
                content = Content(hit.boxes, hit.text, hit.before, hit.after, "読み仮名")
                yield Found(page.pk, content, covers(black.get(page.pk, ()), hit.boxes))


def black_boxes(document: Document) -> dict[int, Sequence[Box]]:
    """By the key of the page."""
    found: dict[int, Sequence[Box]] = {}
    for mark in marks_of(document).filter(state=MarkState.ACCEPTED):
        found[mark.page_id] = [*found.get(mark.page_id, ()), *content_of(mark, document.case.key).boxes]
    return found
