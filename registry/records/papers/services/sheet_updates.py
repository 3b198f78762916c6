"""Keeps a proposal's papers (資料) in step with its records (記録票) until the head approves it.

The values are written into the paper, not read from the records when it prints. So search, the checks, the trail and a
past meeting's packet all see the text that the paper has.
"""

from collections.abc import Sequence

from django.db.models import Model

from nerima_core.history.write_context import WriteContext, current_write
from nerima_core.printing.errors import NoLayout
from nerima_core.printing.models import SheetLayout
from registry.records.models import Paper, PaperSection, Proposal, RecordVersion
from registry.records.papers.explained_records import records_of
from registry.records.papers.flows import steps_of, with_figure_listed
from registry.records.papers.layouts import sections_of
from registry.records.papers.services.papers import keep_rows
from registry.records.papers.sheet_facts import sheet_texts
from registry.records.papers.sheets import layout_of
from registry.records.papers.titles import paper_title
from registry.records.states import Status

_UNAPPROVED = (Status.DRAFT, Status.AWAITING_HEAD)


def after_write(sender: type[Model], rows: Sequence[Model], **kwargs: object) -> None:
    """Handle `rows_written`: update the unapproved papers of the proposals or records among `rows`.

    A record is written by many services, and none of them has to know of the papers.
    """
    keys = {row.pk for row in rows if isinstance(row, Proposal) and row.status in _UNAPPROVED}
    # A record that is taken out of a draft is withdrawn.
    states = (*_UNAPPROVED, Status.WITHDRAWN)
    keys |= {row.proposal_id for row in rows if isinstance(row, RecordVersion) and row.status in states}
    write = current_write()
    if not keys or write is None:
        return
    papers = Paper.objects.in_use().filter(proposal__in=keys, proposal__status__in=_UNAPPROVED)
    for paper in papers.select_related("proposal__department__parent__parent"):
        _follow(paper, write)


def _follow(paper: Paper, write: WriteContext) -> None:
    records = paper.proposal.records()
    if not records:  # A reopened proposal gets its records back one write later.
        return
    try:
        layout = layout_of(paper)
    except NoLayout:  # The paper's own page says so. That must not keep a record from being saved.
        return
    sections = {section.key: section for section in paper.sections.all()}
    for key, text in sheet_texts(layout, paper.proposal, records).items():
        if key in sections:
            _follow_text(sections[key], text, write)

    before = (paper.title, paper.flow_steps)
    _follow_title(paper, layout)
    had_figure = paper.draws_figure
    paper.flow_steps = steps_of(records_of(paper, layout.wording)) if steps_of(records) else []
    if paper.draws_figure != had_figure:
        _list_figure(paper, layout, sections, write)
    if (paper.title, paper.flow_steps) != before:
        paper.save_as(write.actor, action=write.action, reason=write.reason)


def _follow_title(paper: Paper, layout: SheetLayout) -> None:
    """Retitle the paper, without saving it, if its title came from an earlier title of the proposal."""
    proposal = paper.proposal
    title = paper_title(proposal.title, layout.wording)
    if paper.title in ("", title, proposal.title):
        return
    earlier = set(proposal.history.values_list("title", flat=True))
    if paper.title in earlier | {paper_title(former, layout.wording) for former in earlier}:
        paper.title = title


def _follow_text(section: PaperSection, text: str, write: WriteContext) -> None:
    if section.sheet_text == text:
        return
    if section.follows_sheets:
        section.text = section.seen_sheet_text = text
    elif section.sheet_text is None:  # It was drafted under an earlier release, and keeps its words.
        section.seen_sheet_text = text
    section.sheet_text = text
    # Not validated, because a text that is too long for the paper is no fault of the record being saved.
    section.save_as(write.actor, action=write.action, reason=write.reason)


def _list_figure(paper: Paper, layout: SheetLayout, sections: dict[str, PaperSection], write: WriteContext) -> None:
    """Add the drawn figure to the paper's list of attachments, or take it off unless the clerk has attached one."""
    if not paper.draws_figure:
        attached = paper.attachments.in_use().select_related("attachment__file")
        if any(line.attachment.is_figure and line.attachment.has_content for line in attached):
            return
    for part in sections_of(layout.wording, "attachments"):
        section = sections.get(part["key"])
        if section and (text := with_figure_listed(section.text, paper.draws_figure)) != section.text:
            section.text = text
            section.save_as(write.actor, action=write.action, reason=write.reason)
            keep_rows(paper, layout=layout, write=write)
