"""What a mark says, and the keyed digests by which marks are grouped without being decrypted."""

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
_SLACK = 0.25  # points: a box is burnt in with one more dot on each side


class Content(NamedTuple):
    """The boxes on the unturned page, the words under them and their context; `kind` names a suggestion's sort."""

    boxes: Sequence[Box]
    text: str = ""
    before: str = ""
    after: str = ""
    kind: str = ""
    reading: str = ""  # of the words, which is withheld with them wherever it stands
    passage: str = ""  # all that is under a long box or a whole page, for the names in it; `text` is cut short

    def columns(self, key: CaseKey) -> dict[str, object]:
        """The values of a mark that says this."""
        boxes = [[round(edge, 2) for edge in box] for box in self.boxes]
        words = folded(self.text)
        return {
            "content": key.encrypt(json.dumps([boxes, self.text[:_LONGEST_TEXT], *self[2:]])),
            # One character is decided place by place: 林 may be a name here and a wood there.
            "words_key": keyed(key, "words", words) if 1 < len(words) <= LONGEST_WORD else None,
        }


def content_of(mark: Mark, key: CaseKey) -> Content:
    """Raises CaseKeyErased."""
    boxes, *texts = json.loads(key.decrypt(mark.content))
    return Content([Box(*box) for box in boxes], *texts)


def keyed(key: CaseKey, *values: object) -> int:
    """60 bits of a digest against which nobody can try a guess once the key is erased."""
    return int(key.digest(json.dumps(values).encode())[:15], 16)


def size_of(page: OriginalPage) -> Size:
    """In points, unturned."""
    return Size(page.width / 100, page.height / 100)


def core(box: Box) -> Box:
    """The box of characters without its margin, into which their neighbours reach."""
    return box.grown(-min(1.0, box.width / 4, box.height / 4))


def covers(boxes: Sequence[Box], others: Sequence[Box]) -> bool:
    """Whether `boxes` together leave nothing of `others` but their margins."""
    for other in map(core, others):
        near = [box.grown(_SLACK) for box in boxes if box.meets(other)]
        xs = sorted({x for box in (other, *near) for x in (box.left, box.right) if other.left <= x <= other.right})
        ys = sorted({y for box in (other, *near) for y in (box.top, box.bottom) if other.top <= y <= other.bottom})
        middles = (((x0 + x1) / 2, (y0 + y1) / 2) for (x0, x1), (y0, y1) in product(pairwise(xs), pairwise(ys)))
        if not near or not all(any(box.holds(*middle) for box in near) for middle in middles):
            return False
    return True


def pages_of(document: Document) -> QuerySet[OriginalPage]:
    """In the order of the copy, with those that are left out."""
    return OriginalPage.objects.filter(original__document=document, original__is_removed=False)


def marks_of(document: Document) -> QuerySet[Mark]:
    """Those on the pages that go into the copy."""
    return marks_in(document.case).filter(page__original__document=document)


def marks_in(case: DisclosureRequest) -> QuerySet[Mark]:
    """The same of all its documents."""
    rows: QuerySet[Mark] = Mark.objects.filter(case=case, page__is_excluded=False, page__original__is_removed=False)
    return rows.exclude(state=MarkState.REMOVED)


def hidden_words(case: DisclosureRequest) -> set[tuple[str, str]]:
    """The words that are blacked out anywhere in the request, with each reading that a mark knows, or with ""."""
    marks = marks_in(case).filter(state=MarkState.ACCEPTED).only("content")
    contents = (content_of(mark, case.key) for mark in marks)
    return {(text, one.reading) for one in contents for text in (one.text, one.passage) if folded(text)}


def own_words(case: DisclosureRequest) -> tuple[str, ...]:
    """The requester's names, addresses and numbers."""
    own = ("name", "kana", "postcode", "address", "phone", "principal_name", "principal_address")
    return tuple(filter(None, map(case.identity.opened, own)))
