"""Builds a proposal's review page: a tab for each record (記録票) and paper (資料), with comments and findings."""

from collections import Counter
from collections.abc import Iterator, Sequence

from nerima_core.history.approvals import Line, states_at_last_return
from registry.filing.sheets.filing_page import Filing
from registry.filing.sheets.lines import SheetLine
from registry.filing.sheets.tabs import FilingSheet
from registry.records.filings.comments import PROPOSAL_LINE_PREFIX, place_comments
from registry.records.filings.findings import findings_of
from registry.records.filings.links import part_url
from registry.records.filings.sheets import PaperSheet, RecordSheet
from registry.records.models import Paper, Proposal, RecordVersion, ReviewComment
from registry.records.review.checks.running import Checks
from registry.records.sheets.kinds import kind_of
from registry.records.states import Status


def filing_of(checks: Checks, comments: Sequence[ReviewComment], submission: Sequence[Line], tab: str) -> Filing:
    """Build the data for a proposal's review page: a tab for each record and paper, with comments and check findings.

    The tabs are editable while the proposal is a draft. In any other state they are open for a reviewer's comments.
    """
    proposal = checks.reading.proposal
    records = list(checks.reading.records)
    papers = [reading.paper for reading in checks.reading.papers]
    may_edit = proposal.status == Status.DRAFT
    returned = states_at_last_return(records, _return_actions(proposal))
    sheets: list[FilingSheet] = []
    for record, label in zip(records, labels_of(records), strict=True):
        sheets.append(RecordSheet(record, records, returned=returned.get(record), may_edit=may_edit))
        sheets[-1].label = label
    sheets += [PaperSheet(paper, may_edit=may_edit) for paper in papers]
    for number, sheet in enumerate(sheets, start=1):
        sheet.tab = str(number)
        sheet.may_comment = not may_edit
    parts: list[RecordVersion | Paper] = [*records, *papers]
    return Filing(
        sheets,
        comments=place_comments(proposal, parts, comments),
        findings=findings_of(checks, parts),
        submission=submission,
        tab=tab,
        own_lines=_own_lines(proposal),
    )


def _return_actions(proposal: Proposal) -> list[str]:
    """Return the audit trail actions that count as sending the proposal back, from its current reviewer's viewpoint.

    Once it is submitted to the privacy office (SUBMITTED), a return by the department head is left out, because the
    office never saw what the head returned.
    """
    actions = ["return_proposal", "reopen_proposal"]
    return actions if proposal.status == Status.SUBMITTED else [*actions, "send_back_proposal"]


def labels_of(records: Sequence[RecordVersion]) -> Iterator[str]:
    kinds = Counter(type(record) for record in records)
    titles = Counter(record.shown_title for record in records)
    for number, record in enumerate(records, start=1):
        label = kind_of(record).label
        if kinds[type(record)] > 1:
            name = record.shown_title if titles[record.shown_title] == 1 else str(record)
            label = f"{number}　{kind_of(record).short}「{name}」"
        yield f"{label}（終了）" if record.is_end else label


def _own_lines(proposal: Proposal) -> list[SheetLine]:
    editor = f"{part_url(proposal)}?checking=1"
    return [
        SheetLine(
            f"{PROPOSAL_LINE_PREFIX}title", "案件の件名", proposal.title, url=f"{editor}#id_title", is_minor=True
        ),
        SheetLine(
            f"{PROPOSAL_LINE_PREFIX}filing_reason",
            "起案の理由",
            proposal.filing_reason,
            url=f"{editor}#id_filing_reason",
        ),
    ]
