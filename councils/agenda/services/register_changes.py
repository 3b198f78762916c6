"""The service that puts a list of register changes (異動一覧) on a meeting's agenda."""

from collections.abc import Sequence

from django.db import transaction

from councils.agenda.activities import keys_among
from councils.agenda.agenda import has_outcome
from councils.agenda.presenter_matching import PresenterMatcher
from councils.agenda.register_changes import has_same_scope, paper_text
from councils.agenda.services.agenda import add_item, last_block
from councils.meetings.locks import locked_meeting
from councils.meetings.notifications import notify_secretariat
from councils.models import AgendaItem, BlockKind, Meeting, MeetingPaper
from councils.models.papers import MAX_FREE_PAPER
from councils.papers.services import add_paper
from nerima_core.common.municipality import localize
from nerima_core.history.errors import DomainError
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.records.register_changes.events import Change


@transaction.atomic
def report_register_changes(
    *, meeting: Meeting, title: str, changes: Sequence[Change], conditions: Sequence[str], actor: User
) -> AgendaItem:
    """Add a report to the agenda, with the changes as its paper. Raises DomainError if there are none or too many.

    The paper stores its text and names the day on which it was drafted, so later entries do not make it false. It is
    not final until the secretariat has read it. Once it is heard, its activities count as reported.

    If the meeting already has this list in a paper that is not final, that paper is replaced and its item returned.
    """
    rules.require(actor, "report_register_changes", meeting)
    meeting = locked_meeting(meeting, actor, "add_agenda_item")
    if not changes:
        raise DomainError("該当する異動がありません。異動一覧で、期間または条件を指定し直してください。")
    text = paper_text(changes, conditions, actor)
    if len(text) > MAX_FREE_PAPER:
        raise DomainError(
            f"異動が{len(changes):,}件あり、一つの資料に収まりません。異動一覧で、期間または区分を絞り込んでください。"
        )
    if paper := _draft_of_same_list(meeting, text):
        return _replace(paper, title=title, text=text, matter_keys=keys_among(changes), actor=actor)
    presenters = PresenterMatcher().match(localize("情報公開課"), meeting.held_on, is_closed=False)
    block = last_block(meeting, BlockKind.REPORT, actor)
    item = add_item(block, actor=actor, presenters=presenters, title=title, matter_keys=keys_among(changes))
    add_paper(item, title=item.title, text=text, actor=actor)
    notify_secretariat(item, "が、次第に追加されました。", actor)
    return item


def _draft_of_same_list(meeting: Meeting, text: str) -> MeetingPaper | None:
    drafts = meeting.papers.filter(is_ready=False, is_removed=False, file=None).select_related("item")
    return next((paper for paper in drafts if has_same_scope(paper.text, text) and not has_outcome(paper.item)), None)


def _replace(paper: MeetingPaper, *, title: str, text: str, matter_keys: list[str], actor: User) -> AgendaItem:
    item: AgendaItem = paper.item
    for row in (item, paper):
        row.check_lock(row.lock)  # whoever has it open sees that it changed
    item.store_as(actor, action="edit_agenda_item", title=title, matter_keys=matter_keys)
    paper.store_as(actor, action="edit_meeting_paper", title=title, text=text)
    return item
