"""Where the same words stand in a document."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from disclosures.models import Document, MarkState
from disclosures.redaction import storage
from disclosures.redaction.marks import Content, content_of, covers, marks_of, pages_of
from files.blackout.geometry import Box
from files.blackout.layout import Layout
from files.blackout.words import occurrences, with_readings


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


def hits_in(document: Document, *phrases: str) -> Iterator[Found]:
    """On the pages that go into the copy and could be read. A place includes its reading."""
    black = black_boxes(document)
    for page, text in storage.texts_of(pages_of(document).filter(is_excluded=False)):
        layout = Layout(text)
        for hit in (hit for words in phrases for hit in occurrences(layout, words)):
            boxes, note = with_readings(layout, hit)
            content = Content(boxes, hit.text, hit.before, hit.after, note)
            yield Found(page.pk, content, covers(black.get(page.pk, ()), boxes))


def black_boxes(document: Document) -> dict[int, Sequence[Box]]:
    """By the key of the page."""
    found: dict[int, Sequence[Box]] = {}
    for mark in marks_of(document).filter(state=MarkState.ACCEPTED):
        found[mark.page_id] = [*found.get(mark.page_id, ()), *content_of(mark, document.case.key).boxes]
    return found
