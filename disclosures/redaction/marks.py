"""A redaction mark's decrypted content, the keyed digests that group marks without decryption, and related queries."""

import json
from collections.abc import Sequence
from itertools import pairwise, product
from typing import NamedTuple

from django.db.models import QuerySet

from disclosures.models import DisclosureRequest, Document, Mark, MarkState, OriginalPage
from nerima_core.files.redaction_engine.characters import folded
from nerima_core.files.redaction_engine.geometry import Box, Size
from nerima_core.files.redaction_engine.word_search import LONGEST_WORD
from nerima_core.history.casekeys import CaseKey

MM = 72 / 25.4
_LONGEST_TEXT = 200
_SLACK = 0.25  # points; a box is burnt in one dot larger on each side


class Content(NamedTuple):
    """A redaction mark's content: its boxes on the unrotated page, the text under them, and the text around them.

    `kind` is a label for display, such as a suggestion's type.
    """

    boxes: Sequence[Box]
    text: str = ""
    before: str = ""
    after: str = ""
    kind: str = ""
    reading: str = ""  # kana reading of the text, which is withheld wherever it occurs too
    passage: str = ""  # full text under a long box or a whole page, for finding names; `text` is truncated

    def columns(self, key: CaseKey) -> dict[str, object]:
        """Return the Mark field values that store this content: the encrypted `content` and the digest `words_key`."""
        boxes = [[round(edge, 2) for edge in box] for box in self.boxes]
        words = folded(self.text)
        return {
            "content": key.encrypt(json.dumps([boxes, self.text[:_LONGEST_TEXT], *self[2:]])),
            # Single characters are not grouped: 林 may be a name in one place and mean "wood" in another.
            "words_key": keyed_digest(key, "words", words) if 1 < len(words) <= LONGEST_WORD else None,
        }


def content_of(mark: Mark, key: CaseKey) -> Content:
    """Decrypt and return a mark's content. Raises CaseKeyErased."""
    boxes, *texts = json.loads(key.decrypt(mark.content))
    return Content([Box(*box) for box in boxes], *texts)


def keyed_digest(key: CaseKey, *values: object) -> int:
    """Return a 60-bit digest of `values` under the case key.

    Once the key is erased, guesses cannot be tested against it.
    """
    return int(key.digest(json.dumps(values).encode())[:15], 16)


def size_of(page: OriginalPage) -> Size:
    """Return the unrotated page's size in points."""
    return Size(page.width / 100, page.height / 100)


def core(box: Box) -> Box:
    """Return a text box shrunk by its margin, which neighbouring characters may overlap."""
    return box.grown(-min(1.0, box.width / 4, box.height / 4))


def covers(boxes: Sequence[Box], others: Sequence[Box]) -> bool:
    """Return whether `boxes` together cover all of `others`, ignoring the margins of the latter."""
    for other in map(core, others):
        near = [box.grown(_SLACK) for box in boxes if box.overlaps_box(other)]
        xs = sorted({x for box in (other, *near) for x in (box.left, box.right) if other.left <= x <= other.right})
        ys = sorted({y for box in (other, *near) for y in (box.top, box.bottom) if other.top <= y <= other.bottom})
        middles = (((x0 + x1) / 2, (y0 + y1) / 2) for (x0, x1), (y0, y1) in product(pairwise(xs), pairwise(ys)))
        if not near or not all(any(box.holds(*middle) for box in near) for middle in middles):
            return False
    return True


def pages_of(document: Document) -> QuerySet[OriginalPage]:
    """Return the pages of the document's originals in order, including those excluded from the copy."""
    return OriginalPage.objects.filter(original__document=document, original__is_removed=False)


def marks_of(document: Document) -> QuerySet[Mark]:
    """Return the document's marks on pages that go into the copy, except deleted marks."""
    return marks_in(document.case).filter(page__original__document=document)


def marks_in(case: DisclosureRequest) -> QuerySet[Mark]:
    """Return the marks of all the request's documents on pages that go into a copy, except deleted marks."""
    rows: QuerySet[Mark] = Mark.objects.filter(case=case, page__is_excluded=False, page__original__is_removed=False)
    return rows.exclude(state=MarkState.REMOVED)


def hidden_words(case: DisclosureRequest) -> set[tuple[str, str]]:
    """Return (text, kana reading) for each known text blacked out in the request. The reading is "" if unknown."""
    marks = marks_in(case).filter(state=MarkState.ACCEPTED).only("content")
    contents = (content_of(mark, case.key) for mark in marks)
    return {(text, one.reading) for one in contents for text in (one.text, one.passage) if folded(text)}


def own_words(case: DisclosureRequest) -> tuple[str, ...]:
    """Return the names, addresses, postcode and phone number of the requester and of the person they represent."""
    own = ("name", "kana", "postcode", "address", "phone", "principal_name", "principal_address")
    return tuple(filter(None, map(case.identity.opened, own)))
