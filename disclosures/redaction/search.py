"""Where the same words stand in a document."""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

import jaconv

from disclosures.models import Document, MarkState
from disclosures.redaction import storage
from disclosures.redaction.marks import Content, content_of, covers, marks_of, pages_of
from files.blackout.characters import folded
from files.blackout.geometry import Box
from files.blackout.texts import occurrences

_BREAKS = 2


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
    """On the pages that go into the copy and could be read."""
    black = black_boxes(document)
    for page, text in storage.texts_of(pages_of(document).filter(is_excluded=False)):
        whole = _plain("".join(one.text for one in text.characters))
        for hit in (hit for words in phrases if _may_hold(whole, _plain(words)) for hit in occurrences(text, words)):
            content = Content(hit.boxes, hit.text, hit.before, hit.after)
            yield Found(page.pk, content, covers(black.get(page.pk, ()), hit.boxes))


def _plain(text: str) -> str:
    return str(jaconv.hira2kata(folded(text))).lower()


def _may_hold(text: str, words: str) -> bool:
    """A quick test that spares most of 500 pages times all hidden words; line ends in a table can part them twice."""
    return all(letter in text for letter in words) and sum(a + b not in text for a, b in pairwise(words)) <= _BREAKS


def black_boxes(document: Document) -> dict[int, Sequence[Box]]:
    """By the key of the page."""
    found: dict[int, Sequence[Box]] = {}
    for mark in marks_of(document).filter(state=MarkState.ACCEPTED):
        found[mark.page_id] = [*found.get(mark.page_id, ()), *content_of(mark, document.case.key).boxes]
    return found
