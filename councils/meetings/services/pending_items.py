"""Adds pending matters to a meeting's agenda, with their papers and numbers."""

from collections.abc import Collection
from datetime import date

from django.db import transaction

from councils.agenda.services.agenda import give_number, put_on_agenda
from councils.agenda.services.carry_overs import add_carried_items
from councils.agenda.services.matters import bring_matter
from councils.meetings.locks import locked_meeting
from councils.meetings.pending_items import WaitingMatter, waiting_matters
from councils.models import AgendaItem, BlockKind, Meeting, MeetingPaper
from councils.papers.proposal_papers import add_filing_papers
from nerima_core.history.write_context import Actor
from registry.records.models import Proposal


@transaction.atomic
def add_waiting_matters(meeting: Meeting, *, keys: Collection[str], on: date, actor: Actor) -> list[WaitingMatter]:
    """Add the pending matters named by `keys` to the meeting's agenda in one transaction, and return them.

    Keys that are no longer pending are ignored, so a repeated submission adds nothing.
    """
    meeting = locked_meeting(meeting, actor, "put_on_agenda")
    chosen = [line for line in waiting_matters(meeting, actor, on) if line.key in keys]
    for line in chosen:
        if isinstance(line.source, AgendaItem):
            add_carried_items(meeting, only=[line.source.pk], actor=actor)
        elif isinstance(line.source, Proposal):
            for kind in line.blocks:
                item = put_on_agenda(meeting, line.source, kind=kind, actor=actor)
                if kind == BlockKind.CONSULTATION:
                    give_number(item, actor=actor)
                add_filing_papers(item, actor=actor)
        else:
            bring_matter(meeting, matter=line.source, actor=actor)
    return chosen


@transaction.atomic
def add_missing_filing_papers(meeting: Meeting, *, actor: Actor) -> list[MeetingPaper]:
    """Add the missing meeting papers for each proposal on the agenda, and return the new papers."""
    meeting = locked_meeting(meeting, actor, "number_file_papers")
    items = meeting.items.filter(is_removed=False, proposal__isnull=False)
    return [paper for item in items for paper in add_filing_papers(item, actor=actor)]
