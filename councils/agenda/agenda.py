"""次第を読む: the agenda of a meeting with the numbers that follow from its order."""

from dataclasses import dataclass, field
from typing import Any

from django.db.models import Exists, OuterRef

from councils.models import AgendaBlock, AgendaItem, BlockKind, Meeting, MeetingPaper, Outcome, Presenter
from councils.papers.consultation_letters import is_consultation_letter
from nerima_core.common.wareki.eras import WIDE_DIGITS
from registry.records.models import Paper

NUMERALS = "ⅠⅡⅢⅣⅤⅥⅦⅧⅨⅩ"


@dataclass
class Line:
    """議題の行: one item as the agenda prints it; `number` is its place, 「（１）」."""

    item: AgendaItem
    number: str
    papers: list[MeetingPaper] = field(default_factory=list)

    @property
    def outcome(self) -> Outcome | None:
        """What came of it; None before, and after it was taken back."""
        outcome = getattr(self.item, "outcome", None)
        return None if outcome is None or outcome.is_undone else outcome

    @property
    def has_own_paper(self) -> bool:
        """Whether it has a paper besides its 諮問書, which only asks the question."""
        return any(not paper.is_letter for paper in self.papers)

    @property
    def consultation_mark(self) -> str:
        """「【諮問第８号】」, or nothing."""
        consultation = self.item.consultation
        return f"【諮問第{fullwidth(consultation.number)}号】" if consultation else ""


@dataclass
class Part:
    """議事の区分: 「Ⅰ 報告」 with its items."""

    block: AgendaBlock
    numeral: str
    lines: list[Line]


def read(meeting: Meeting) -> list[Part]:
    """The parts of `meeting` in order: 報告 count through all blocks of 報告, other items within their block.

    Three statements, whatever the length of the agenda.
    """
    papers: dict[int, list[MeetingPaper]] = {}
    laid = meeting.papers.filter(is_removed=False).annotate(is_letter=is_consultation_letter())
    for paper in laid.order_by("position", "number", "branch"):
        papers.setdefault(paper.item_id, []).append(paper)
    items: dict[int, list[AgendaItem]] = {}
    rows = meeting.items.filter(is_removed=False).select_related("consultation", "proposal", "outcome__vote")
    linked = Presenter.objects.filter(item=OuterRef("pk"), is_removed=False, department__isnull=False)
    rows = rows.annotate(has_department=Exists(linked))
    for item in with_unnumbered_papers(rows, meeting).order_by("position", "pk"):
        items.setdefault(item.block_id, []).append(item)
    parts: list[Part] = []
    reports = 0
    for place, block in enumerate(meeting.blocks.filter(is_removed=False)):
        before = reports if block.kind == BlockKind.REPORT else 0
        for item in items.get(block.pk, []):
            item.block = block
        lines = [
            Line(item, f"（{fullwidth(before + count)}）", papers.get(item.pk, []))
            for count, item in enumerate(items.get(block.pk, []), start=1)
        ]
        reports += len(lines) if block.kind == BlockKind.REPORT else 0
        parts.append(Part(block, NUMERALS[place] if place < len(NUMERALS) else str(place + 1), lines))
    return parts


def has_outcome(item: AgendaItem) -> bool:
    """Whether the item has an outcome that was not taken back."""
    return Outcome.objects.filter(item=item, is_undone=False).exists()


def fullwidth(number: int) -> str:
    """１２: as the agenda prints numbers."""
    return str(number).translate(WIDE_DIGITS)


def with_unnumbered_papers(items: Any, meeting: Meeting) -> Any:
    """`items` with `has_unnumbered_paper`. A paper that was taken off the meeting had its number, on purpose."""
    numbered = MeetingPaper.objects.filter(meeting=meeting, paper__isnull=False).values("paper")
    unnumbered = Paper.objects.in_use().filter(proposal=OuterRef("proposal")).exclude(pk__in=numbered)
    return items.annotate(has_unnumbered_paper=Exists(unnumbered))
