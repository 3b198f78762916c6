"""Finds the agenda's records (記録票) that no meeting paper includes, and their position in the packet."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date

from councils.agenda import agenda
from councils.agenda.agenda import Line
from councils.models import AgendaItem, BlockKind, Meeting, MeetingPaper
from nerima_core.printing import sheets
from registry.records.models import RecordVersion
from registry.records.papers.explained_records import records_of
from registry.records.papers.sheets import PAPER
from registry.records.states import Route


@dataclass
class RemainingRecords:
    """The records (記録票) that a packet must add because no meeting paper includes them.

    `after_paper` maps a paper's id to the records that follow it. `alone` lists those of items with no paper, by item
    name.
    """

    after_paper: dict[int, list[RecordVersion]] = field(default_factory=dict)
    alone: list[tuple[str, Line, list[RecordVersion]]] = field(default_factory=list)


def remaining_records(meeting: Meeting, papers: Sequence[MeetingPaper], today: date) -> RemainingRecords:
    """Return the records (記録票) of the proposals on a meeting's agenda that none of its `papers` includes.

    The result gives their position in the packet of meeting papers. Each record appears once, although a proposal that
    is both consulted on and reported is on the agenda twice.
    """
    lines = [(part, line) for part in agenda.read(meeting) for line in part.lines if line.item.proposal is not None]
    routes = {(line.item.proposal_id, _route(line.item)) for _, line in lines}
    placed = {record for paper in papers for record in _brought_by(paper, today)}
    found = RemainingRecords()
    for part, line in lines:
        proposal = line.item.proposal
        route = _route(line.item)
        records = [
            record
            for record in (proposal.records() if proposal else ())
            if record not in placed and (record.route == route or (record.proposal_id, record.route) not in routes)
        ]
        placed.update(records)
        if records and line.papers:
            last = max(line.papers, key=lambda paper: (paper.is_from_filing, paper.number, paper.branch))
            found.after_paper[last.pk] = records
        elif records:
            name = line.consultation_mark.strip("【】") or f"{part.block.heading}{line.number}"
            found.alone.append((name, line, records))
    return found


def _route(item: AgendaItem) -> Route | None:
    if item.block.kind == BlockKind.OTHER:
        return None
    return Route.REPORT if item.reports_filing else Route.CONSULTATION


def _brought_by(paper: MeetingPaper, today: date) -> list[RecordVersion]:
    if paper.paper is None:
        return []
    return records_of(paper.paper, sheets.layout_for(sheets.get(PAPER), paper.paper, today=today).wording)
