"""Template data for the redaction editor and the copy check page. The editor decrypts only marks near its page."""

from collections.abc import Sequence
from functools import cached_property
from math import ceil
from typing import Any, NamedTuple

from django.db.models import F
from django.urls import reverse

from disclosures.models import Copy, Mark, MarkState, OriginalPage
from disclosures.redaction.comparison import INK, LEAKS, Finding
from disclosures.redaction.copy_status import PageSummary, RedactionState
from disclosures.redaction.marks import MM, Content, content_of, marks_in, marks_of, size_of
from disclosures.redaction.page_references import page_list
from disclosures.redaction.withheld_parts import WithheldPart, former_wordings
from nerima_core.files.redaction_engine.geometry import Box, Size, bounding_box, turned
from nerima_core.files.redaction_engine.suggestions import UNLIKELY_NOTES

_THUMBS = 12
_MOST_HITS = 10  # listed matches on other pages; the search page shows all of a document's
_MOST_DETAILS = 40  # limit on pages, as each loads its full image


class DisplayedMark(NamedTuple):
    """A decrypted redaction mark, ready for display in the editor.

    `boxes` are positioned on the rotated page. `part` is None unless the mark is blacked out for a currently withheld
    part.
    """

    pk: int
    state: str
    leaf: PageSummary
    content: Content
    boxes: Sequence[Box]
    part: WithheldPart | None
    words_key: int | None

    @property
    def position(self) -> dict[str, str]:
        """The left, top, width and height of the mark's first box in mm, as strings for the form."""
        box = self.boxes[0]
        lengths = {"left": box.left, "top": box.top, "width": box.width, "height": box.height}
        return {name: f"{max(length, 0) / MM:.1f}" for name, length in lengths.items()}

    @property
    def place(self) -> str:
        """A text that gives the position and size of the mark's first box in mm."""
        return "左から{left}mm・上から{top}mm、{width}×{height}mm".format(**self.position)

    @property
    def label(self) -> str:
        """The text under the mark, or else its kind, or else 「枠」 (box)."""
        return self.content.text or self.content.kind or "枠"


class Group(NamedTuple):
    """The redaction suggestions for the same text: those on the current page, and the ids of those on other pages."""

    marks: list[DisplayedMark]
    elsewhere: list[int]

    @property
    def total(self) -> int:
        """The number of suggestions for this text in the whole request."""
        return len(self.marks) + len(self.elsewhere)

    @property
    def keys(self) -> str:
        """The ids of all the group's marks, comma-separated for use as a button's value."""
        return ",".join(map(str, [*(one.pk for one in self.marks), *self.elsewhere]))

    @property
    def is_doubtful(self) -> bool:
        """Whether the suggested text is probably not personal data."""
        return all(one.content.kind in UNLIKELY_NOTES for one in self.marks)


class Thumb(NamedTuple):
    """A page thumbnail, drawn as an outline with its black boxes."""

    leaf: PageSummary
    size: Size
    boxes: list[Box]


class EditorScreen:
    """The data for showing one page in the redaction editor.

    By default it shows the first unchecked page and selects the first suggestion there that is likely personal data.
    """

    def __init__(
        self, draft: RedactionState, place: int | None, mark: int | None = None, part: int | None = None
    ) -> None:
        self.draft, self._mark, self._parts = draft, mark, {one.key: one for one in draft.basis.parts}
        leaves = draft.leaves
        first = next((leaf for leaf in draft.included.values() if not leaf.is_checked), leaves[0])
        self.leaf = leaves[min(max(place, 1), len(leaves)) - 1] if place is not None else first
        self.part = self._parts.get(part or 0) or next(iter(self._parts.values()), None)
        self._start = (self.leaf.place - 1) // _THUMBS * _THUMBS
        self._near = {leaf.pk: leaf for leaf in leaves[self._start : self._start + _THUMBS]}
        self._pages = OriginalPage.objects.in_bulk(self._near)
        self.page = self._pages[self.leaf.pk]
        self.page.case = draft.case
        self.size = size_of(self.page).turned(self.leaf.turn)

    @cached_property
    def _near_marks(self) -> list[DisplayedMark]:
        rows = marks_of(self.draft.document).filter(page__in=self._near)
        found = []
        for mark in rows.filter(page=self.leaf.pk) | rows.filter(state=MarkState.ACCEPTED):
            leaf, content = self._near[mark.page_id], content_of(mark, self.draft.case.key)
            boxes = [turned(box, size_of(self._pages[leaf.pk]), leaf.turn) for box in content.boxes]
            part = self._parts.get(mark.part_key or 0)
            found.append(DisplayedMark(mark.pk, mark.state, leaf, content, boxes, part, mark.words_key))
        return found

    @cached_property
    def marks(self) -> list[DisplayedMark]:
        """The current page's marks, from top to bottom."""
        own = [one for one in self._near_marks if one.leaf == self.leaf]
        return sorted(own, key=lambda one: (round(one.boxes[0].top / 4), one.boxes[0].left))

    @property
    def decided(self) -> list[DisplayedMark]:
        """The current page's accepted marks, followed by its rejected ones."""
        return sorted((one for one in self.marks if one.state != MarkState.SUGGESTED), key=lambda one: one.state)

    @cached_property
    def groups(self) -> list[Group]:
        """The current page's undecided suggestions, grouped by their text, with the unlikely groups last."""
        by_words: dict[int, list[DisplayedMark]] = {}
        for one in self.marks:
            if one.state == MarkState.SUGGESTED:
                by_words.setdefault(one.words_key or -one.pk, []).append(one)
        groups = {key: Group(marks, []) for key, marks in by_words.items()}
        same = marks_in(self.draft.case).filter(state=MarkState.SUGGESTED, words_key__in=groups)
        for pk, key in same.exclude(page=self.leaf.pk).order_by("page", "pk").values_list("pk", "words_key"):
            groups[key or 0].elsewhere.append(pk)
        return sorted(groups.values(), key=lambda one: one.is_doubtful)

    @property
    def doubtful(self) -> list[Group]:
        """The suggestion groups that are probably not personal data, which the editor collapses."""
        return [one for one in self.groups if one.is_doubtful]

    @property
    def doubtful_keys(self) -> str:
        """The ids of all marks in the collapsed, unlikely suggestion groups, comma-separated for a button's value."""
        return ",".join(one.keys for one in self.doubtful)

    @cached_property
    def selected(self) -> DisplayedMark | None:
        """The selected mark, on which keyboard shortcuts act: the requested one, or else the first
        likely suggestion.
        """
        first = next((group.marks[0] for group in self.groups if not group.is_doubtful), None)
        return next((one for one in self.marks if one.pk == self._mark), first)

    @cached_property
    def group(self) -> Group | None:
        """The group that contains the selected suggestion, or None."""
        return next((group for group in self.groups if self.selected in group.marks), None)

    @cached_property
    def hits(self) -> list[tuple[int, str, Content]]:
        """The occurrences of the selected suggestion's text as (mark id, page or document label, content).

        Those on the current page come first, followed by at most `_MOST_HITS` from other pages.
        """
        if self.group is None:
            return []
        found = [(one.pk, one.leaf.label, one.content) for one in self.group.marks]
        same = Mark.objects.filter(pk__in=self.group.elsewhere[:_MOST_HITS]).order_by("page", "pk")
        for mark in same.annotate(position=F("page__original__document__position")):
            leaf, content = self.draft.included.get(mark.page_id), content_of(mark, self.draft.case.key)
            found.append((mark.pk, leaf.label if leaf else f"文書{mark.position + 1}", content))
        return found

    @property
    def further_hits(self) -> list[int]:
        """The mark ids of the selected suggestion's occurrences that exceed the display limit."""
        return self.group.elsewhere[_MOST_HITS:] if self.group else []

    @property
    def thumbs(self) -> list[Thumb]:
        """Thumbnails for the block of twelve pages that contains the current page."""
        black = [one for one in self._near_marks if one.state == MarkState.ACCEPTED]
        return [
            Thumb(
                leaf,
                size_of(self._pages[pk]).turned(leaf.turn),
                [box for one in black if one.leaf == leaf for box in one.boxes],
            )
            for pk, leaf in self._near.items()
        ]

    @cached_property
    def blocks(self) -> list[PageSummary]:
        """The first page of each block of twelve, for navigation; [] if there is only one block."""
        return self.draft.leaves[::_THUMBS] if len(self.draft.leaves) > _THUMBS else []

    @cached_property
    def parts(self) -> list[tuple[WithheldPart, str]]:
        """Each withheld part, paired with a text that lists the pages on which it is marked."""
        marked = self.draft.marked
        return [(one, page_list(leaf.number or 0 for leaf in marked.get(key, ()))) for key, one in self._parts.items()]

    @property
    def orphans(self) -> list[tuple[int, str, int, str]]:
        """The items of withheld information that were changed or removed but still have redaction marks.

        Each is (key, previous wording, mark count, page list).
        """
        wordings = former_wordings(self.draft.document) if self.draft.orphans else {}
        return [
            (key, wordings.get(key, ""), leaves.total(), page_list(leaf.number or 0 for leaf in leaves))
            for key, leaves in self.draft.orphans.items()
        ]

    @cached_property
    def counts(self) -> dict[str, Any]:
        """The document's progress figures: pages, checked pages, suggested and rejected marks, and unread pages."""
        included = self.draft.included.values()
        unread = [leaf for leaf in included if leaf.is_unread]
        return {
            "pages": len(included),
            "checked": sum(leaf.is_checked for leaf in included),
            "suggested": self.draft.tally(MarkState.SUGGESTED).total(),
            "rejected": self.draft.tally(MarkState.REJECTED).total(),
            "unread": page_list(leaf.number or 0 for leaf in unread),
            "first_unread": unread[0].place if unread else None,
        }

    @property
    def reading_note(self) -> str:
        """The reason why the current page's text could not be extracted."""
        return self.page.opened("reading_note")

    @property
    def pixels(self) -> tuple[int, int]:
        """The page's width and height, set on its image so that the layout does not shift when it loads."""
        return ceil(self.size.width), ceil(self.size.height)

    @property
    def next_turn(self) -> int:
        """The page's rotation in degrees after a further quarter turn clockwise."""
        return (self.leaf.turn + 90) % 360


class PageToCheck(NamedTuple):
    """A page of a redacted copy under review, and whether comparing it with the original flagged anything on it."""

    leaf: PageSummary
    has_findings: bool

    @property
    def is_doubtful(self) -> bool:
        """Whether the page needs the checker's attention first, because it has findings or no extracted text."""
        return self.has_findings or self.leaf.is_unread


def pages_to_check(draft: RedactionState) -> list[PageToCheck]:
    """Return all pages of the current copy for its checker, those with findings or without extracted text first."""
    flagged = {one.page for one in draft.findings}
    proofs = (PageToCheck(leaf, pk in flagged) for pk, leaf in draft.included.items())
    return sorted(proofs, key=lambda one: not one.is_doubtful)


class Detail(NamedTuple):
    """A close-up of a place on a page. `pictures` are (caption, URL) pairs, and `boxes` lie on the rotated page."""

    size: Size
    boxes: list[Box]
    pictures: list[tuple[str, str]]

    @property
    def view_box(self) -> str:
        """The part of the page around the boxes, as an SVG's `viewBox`."""
        box = bounding_box(self.boxes)
        (x, y), width = box.middle, max(box.width + 20, 3 * (box.height + 20), 180)
        return f"{x - width / 2:.1f} {y - width / 6:.1f} {width:.1f} {width / 3:.1f}"


def details_of(
    draft: RedactionState, places: Sequence[tuple[int, Content]], copy: Copy | None = None
) -> list[Detail | None]:
    """Return a close-up for each (page id, content) in `places`, from the original and, if given, from `copy`.

    Places beyond the first `_MOST_DETAILS` distinct pages get None.
    """
    pages = OriginalPage.objects.in_bulk(list(dict.fromkeys(page for page, _ in places))[:_MOST_DETAILS])

    def detail(page: OriginalPage, content: Content) -> Detail:
        leaf, size, pk = draft.included[page.pk], size_of(page), draft.document.pk
        pictures = [("原本", reverse("original_picture", args=[pk, leaf.pk], query={"turn": leaf.turn}))]
        if copy:
            pictures.append(("写し", reverse("copy_picture", args=[pk, leaf.number], query={"version": copy.version})))
        return Detail(
            size.turned(leaf.turn), [turned(box.grown(1), size, leaf.turn) for box in content.boxes], pictures
        )

    return [detail(pages[page], content) if page in pages else None for page, content in places]


def rejected_marks_of(draft: RedactionState) -> list[tuple[PageSummary, Content, Detail | None]]:
    """Return the document's rejected marks in page order as (page, content, close-up).

    Only a mark without text gets a close-up; the others have None.
    """
    rows = marks_of(draft.document).filter(state=MarkState.REJECTED)
    found = [(draft.included[mark.page_id], content_of(mark, draft.case.key)) for mark in rows]
    found.sort(key=lambda one: one[0].place)
    details = iter(details_of(draft, [(leaf.pk, content) for leaf, content in found if not content.text]))
    return [(leaf, content, None if content.text else next(details)) for leaf, content in found]


class ShownFinding(NamedTuple):
    """A place that was flagged by comparing a redacted copy with its original, as the review page displays it.

    If several unresolved places have the same word, or an unreadable mark such as a seal, the first lists all their
    codes in `same`.
    """

    finding: Finding
    leaf: PageSummary
    detail: Detail | None
    same: list[str]


def findings_shown(draft: RedactionState, copy: Copy) -> list[ShownFinding]:
    """Return the places flagged by comparing a redacted copy with its original, for display, unresolved ones first.

    Unreadable marks, such as seals, are grouped for resolving together only if they have a close-up image.
    """
    findings = sorted(draft.findings, key=lambda one: bool(one.reason))
    details = details_of(draft, [(one.page, one.content) for one in findings], copy)
    same: dict[str, list[str]] = {}
    for one, detail in zip(findings, details, strict=True):
        if not one.reason and (one.kind in LEAKS or (one.kind == INK and detail)):
            same.setdefault(one.content.text, []).append(one.code)
    shown = []
    for one, detail in zip(findings, details, strict=True):
        codes = same.get(one.content.text, [])
        is_first = len(codes) > 1 and codes[0] == one.code
        shown.append(ShownFinding(one, draft.included[one.page], detail, codes if is_first else []))
    return shown
