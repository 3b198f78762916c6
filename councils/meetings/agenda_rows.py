"""Builds the agenda rows for a meeting's preparation page (準備)."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from councils.agenda.agenda import Line, Part
from councils.agenda.consultation_points import may_consult
from councils.agenda.services.agenda import fits
from councils.meetings.letter_status import LetterCell
from councils.models import MeetingAttachment, MeetingPaper
from councils.papers.readiness import unfinished_papers
from nerima_core.files.gate.queries import FlaggedFile
from registry.records.states import Status


@dataclass(frozen=True)
class PaperCell:
    paper: MeetingPaper
    attachments: list[MeetingAttachment]
    is_draft: bool
    flagged_files: Sequence[FlaggedFile]


@dataclass(frozen=True)
class Move:
    """A submit button that moves an agenda item to another position."""

    label: str
    name: str
    value: str


@dataclass(frozen=True)
class AgendaRow:
    line: Line
    papers: list[PaperCell]
    letter: LetterCell | None
    moves: list[Move]

    @property
    def is_withdrawn(self) -> bool:
        proposal = self.line.item.proposal
        return proposal is not None and proposal.status == Status.WITHDRAWN

    @property
    def may_consult(self) -> bool:
        return may_consult(self.line)


def agenda_rows(
    parts: Sequence[Part],
    papers: Sequence[MeetingPaper],
    letters: Mapping[int, LetterCell],
    flagged: Mapping[int, Sequence[FlaggedFile]],
) -> list[tuple[Part, list[AgendaRow]]]:
    """Return each agenda part with its display rows for the preparation page.

    `papers` are the meeting's papers, with their attachments prefetched.
    """
    cells = {paper.pk: _paper_cell(paper, flagged.get(paper.pk, ())) for paper in papers}
    blocks = []
    for part in parts:
        rows = [
            AgendaRow(
                line,
                [cells[paper.pk] for paper in line.papers if paper.pk in cells],
                letters.get(line.item.pk),
                _moves(place, part, parts),
            )
            for place, line in enumerate(part.lines)
        ]
        blocks.append((part, rows))
    return blocks


def _paper_cell(paper: MeetingPaper, flagged: Sequence[FlaggedFile]) -> PaperCell:
    attachments = [attachment for attachment in paper.attachments.all() if not attachment.is_removed]
    return PaperCell(paper, attachments, is_draft=any(unfinished_papers([paper])), flagged_files=flagged)


def _moves(place: int, part: Part, parts: Sequence[Part]) -> list[Move]:
    item = part.lines[place].item
    moves = []
    if place > 1:
        moves.append(Move("先頭へ移動", f"place-{item.pk}", f"{part.block.pk}:0"))
    if place > 0:
        moves.append(Move("上へ移動", "item-up", str(item.pk)))
    if place < len(part.lines) - 1:
        moves.append(Move("下へ移動", "item-down", str(item.pk)))
    for other in parts:
        if other is not part and fits(item, other.block.kind):
            label = f"「{other.numeral}　{other.block.heading}」へ移動"
            moves.append(Move(label, f"place-{item.pk}", f"{other.block.pk}:{len(other.lines)}"))
    return moves
