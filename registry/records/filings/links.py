"""URLs of the pages on which a clerk edits each part of a draft."""

from django.urls import reverse

from nerima_core.common.text import parse_pk
from registry.records.models import Paper, Proposal, RecordVersion
from registry.records.sheets.kinds import kind_of
from registry.records.states import Status


def sheet_url(record: RecordVersion) -> str:
    """Return the URL of a draft record's tab on the page where its proposal is checked (回答の確認)."""
    return reverse("open_sheet", args=[kind_of(record), record.pk])


def question_url(record: RecordVersion, **query: str) -> str:
    """Return the URL of the form for the record's (記録票) fields that `query` selects, such as by `cell` or `field`.

    For an accepted record, that page starts a change (変更). For a version that only ends the record (終了), it is the
    form of that ending, and `query` is ignored.
    """
    if record.is_end:
        return part_url(record)
    route = "answer_cell" if record.status == Status.DRAFT else "revise_record"
    return reverse(route, args=[kind_of(record), record.pk], query=query)


def paper_editor_url(proposal: Proposal, key: str) -> str:
    """Return the editor's URL of the proposal's paper whose key a request gave as its origin, or "" if it has none."""
    pk = parse_pk(key)
    paper = proposal.papers.in_use().filter(pk=pk).first() if pk else None
    return part_url(paper) if paper else ""


def part_url(part: RecordVersion | Paper | Proposal) -> str:
    if isinstance(part, Paper):
        return reverse("edit_paper", args=[part.pk])
    if isinstance(part, Proposal):
        return reverse("edit_proposal", args=[part.pk])
    if part.is_end:
        return reverse("edit_end", args=[kind_of(part), part.pk])
    return sheet_url(part)
