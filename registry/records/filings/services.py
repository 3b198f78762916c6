"""Services that save one cell of a draft, reply to a comment, and start a change (変更) from a cell."""

from collections.abc import Iterable
from datetime import date
from typing import Any, cast

from django.db import transaction

from nerima_core.history.write_context import Actor
from nerima_core.organization.locks import lock_and_authorize
from registry.filing.sheets.comment_base import CommentState
from registry.filing.sheets.comment_services import store_reply
from registry.filing.sheets.overwrite_check import version_to_change
from registry.records.filings.comments import lines_for_comment
from registry.records.filings.question_groups import CHOICE_PREFIX, SENTENCE_FIELDS, column_of
from registry.records.interview.cells import all_questions, cell_of
from registry.records.interview.forms import PageArguments
from registry.records.interview.services import answer_questions
from registry.records.linked_contracts.changes import add_paired_change, sync_paired_dates
from registry.records.models import Proposal, RecordVersion, ReviewComment
from registry.records.proposals.services.drafting import CHANGE_SUFFIX
from registry.records.proposals.services.locks import lock_proposal, lock_record, locked_record
from registry.records.register.services.amending import revise_record
from registry.records.register.services.revisions import START_FIELDS
from registry.records.sheets.data_categories import FIELDS as CATEGORIES
from registry.records.sheets.kinds import kind_of


@transaction.atomic
def answer_cell(record: RecordVersion, *, page: PageArguments, actor: Actor, with_pair: bool = False) -> list[str]:
    """Save the answers for one cell of a draft record's form (記録票), also on other records that share them.

    Return the labels of the changed questions whose old answer may remain in hand-edited text, for a warning. An
    outsourcing contract and a system linkage (電算結合) for one service are a pair: `with_pair` adds a matching change
    of the other one to the proposal.

    An open review comment on any record of the proposal is marked as done if its cell changes. The record's `lock` is
    not checked, so edits to other cells do not conflict. The caller must guard this cell against lost updates.
    """
    arguments: dict[str, Any] = {**page, "lock": None}
    waiting = lock_proposal(record.proposal).comments.filter(state=CommentState.OPEN).with_subjects()
    before = {comment: _commented_values(comment, waiting) for comment in waiting}
    former = lock_record(record) if record.is_change else record
    remaining = answer_questions(record, **arguments, actor=actor)
    sync_paired_dates(former, actor=actor)
    if with_pair:
        add_paired_change(record, actor=actor)
    if not before:
        return remaining
    for comment in waiting.all():
        if _commented_values(comment, before) != before[comment]:
            comment.store_as(actor, action="answer_comments", state=CommentState.DONE)
    return remaining


def _commented_values(comment: ReviewComment, waiting: Iterable[ReviewComment]) -> list[object]:
    record = comment.record
    if record is None or record.is_end:
        return []
    name = column_of(comment.field)
    if name.startswith(CHOICE_PREFIX):
        return [question.answer(record) for question in all_questions(record) if CHOICE_PREFIX + question.key == name]
    if name in SENTENCE_FIELDS:
        return [lines_for_comment(getattr(record, name), comment, record, waiting)]
    cell = cell_of(record, name) if name in kind_of(record).editable else name
    if not cell:
        return [getattr(record, name, None)]
    values = [getattr(record, field.name) for field in kind_of(record).fields if field.cell == cell]
    return values + [question.answer(record) for question in all_questions(record) if question.cell == cell]


@transaction.atomic
def reply_to_comment(proposal: Proposal, *, comment: int, reply: str, actor: Actor) -> ReviewComment:
    """Store a department's reply to a review comment on its proposal, changing no record (修正せずに回答).

    Raises DomainError if the comment already has a different reply or does not await one.
    """
    proposal = lock_and_authorize(proposal, actor, "answer_comments")
    told = proposal.comments.filter(pk=comment).first()
    store_reply(told, reply=reply, actor=actor, action="answer_comments")
    return cast(ReviewComment, told)


@transaction.atomic
def revise_cell(
    record: RecordVersion,
    *,
    page: PageArguments,
    starts_on: date | None,
    reason: str,
    actor: Actor,
    with_pair: bool = False,
) -> Proposal:
    """Create a proposal to change an accepted record, and save the edit to one cell in it, in one transaction.

    An outsourcing contract and a system linkage (電算結合) for one service are a pair: `with_pair` adds a matching
    change of the other one. Raises StaleEdit, OtherVersion if the version to be changed has other text in that cell,
    and the errors of `revise_record`.
    """
    record = locked_record(record, actor, "revise_record")
    retyped = page["values"].keys() - START_FIELDS - set(CATEGORIES)
    base = version_to_change(
        record,
        lock=page["lock"],
        starts_on=starts_on,
        read_cell=lambda version: [getattr(version, name) for name in retyped],
    )
    title = change_title(base)
    proposal = revise_record(record, title=title, reason=reason, actor=actor, starts_on=starts_on)
    draft = proposal.records()[0]
    on_draft = page.copy()
    on_draft["lock"] = draft.lock
    answer_questions(draft, **on_draft, actor=actor)
    if with_pair:
        add_paired_change(draft, actor=actor)
    return proposal


def change_title(record: RecordVersion) -> str:
    """Return the default title for a proposal that changes the record (記録票).

    The record's own title (`subject`) is preferred. Its proposal's title is not reused if it covers several records or
    was entered for an earlier change, because it would describe something else.
    """
    title = getattr(record, "subject", "")
    if not title:
        proposal = record.proposal
        names_a_change = record.is_change and not proposal.title.endswith(CHANGE_SUFFIX)
        fits = not names_a_change and len(proposal.records()) == 1
        title = proposal.title if fits else f"{record}に係る{kind_of(record).short}"
    return title.removesuffix(CHANGE_SUFFIX)[: 200 - len(CHANGE_SUFFIX)] + CHANGE_SUFFIX
