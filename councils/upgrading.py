"""Upgrades council rows from earlier releases after `migrate`, since a migration cannot write the audit trail."""

import logging
from typing import Any

from django.db import DEFAULT_DB_ALIAS, transaction

from councils.agenda.matters import AHEAD
from councils.agenda.presenter_matching import PresenterMatcher
from councils.minutes import confidentiality, search_minutes
from councils.models import AgendaItem, Distribution, Meeting, MeetingPaper, Presenter
from councils.search import BEFORE_THE_COUNCIL, KIND
from nerima_core.common import schema_version
from nerima_core.history.bulk import create_all_as, save_all_as
from nerima_core.history.keys import WrongKeys
from nerima_core.history.write_context import SYSTEM
from nerima_core.search import writing

logger = logging.getLogger("councils.upgrading")


def after_migrate(using: str, **kwargs: Any) -> None:
    """Handle `post_migrate`: upgrade the council's search documents and agenda items from earlier releases."""
    if using != DEFAULT_DB_ALIAS or not schema_version.is_migrated():
        return
    _renew_search_documents()
    try:
        link_presenters()
        mark_dropped_items()
        mark_coming_closed_pages()
        list_pages_of_coming_meetings()
    except WrongKeys:  # a restore may be rehearsed without the municipality's keys
        logger.warning("鍵が合わないため、審議会の議題は更新していません。鍵を設定して migrate を実行してください。")


@transaction.atomic
def link_presenters() -> None:
    """Create Presenter rows for agenda items whose presenter (説明担当課) is only text. The printed text is unchanged.

    Newer items already have their rows, so text entered for an outside body is never linked.
    """
    items = list(AgendaItem.objects.exclude(presenter="").filter(presenters=None).select_related("meeting", "proposal"))
    if not items:
        return
    matcher = PresenterMatcher()
    rows: list[Presenter] = []
    for item in items:
        for position, row in enumerate(matcher.match(item.presenter, item.meeting.held_on, is_closed=item.is_closed)):
            row.item = item
            row.position = position
            # The proposal's owner can read the item anyway, so choose it even if another department has the same name.
            if row.department is None and item.proposal and item.proposal.owner.name == row.name:
                row.department = item.proposal.owner
            rows.append(row)
    create_all_as(rows, SYSTEM, action="edit_agenda_item", reason="説明担当課と組織の対応付け")


@transaction.atomic
def mark_dropped_items() -> None:
    """Set `is_dropped` on agenda items that were removed by their meeting's cancellation.

    Earlier releases recorded that only through the request id and reason in the audit trail.
    """
    cancellations = Meeting.history.filter(action="cancel_meeting")
    steps = set(cancellations.values_list("id", "request_id", "history_change_reason"))
    for item in AgendaItem.objects.filter(is_removed=True, is_dropped=False, meeting__in=cancellations.values("id")):
        removal = item.history.filter(action="remove_agenda_item").order_by("history_id").last()
        if removal and (item.meeting_id, removal.request_id, removal.history_change_reason) in steps:
            item.is_dropped = True
            item.save_as(SYSTEM, action="edit_agenda_item", reason="会議の中止による削除の記録")


def mark_coming_closed_pages() -> None:
    """Set `marks_closed_pages` on upcoming meetings' older agenda items, so their non-public pages are labelled too."""
    items = list(AgendaItem.objects.filter(marks_closed_pages=False, is_removed=False, meeting__status__in=AHEAD))
    for item in items:
        item.marks_closed_pages = True
    save_all_as(items, SYSTEM, action="edit_agenda_item", reason="資料に非公開の表示を追加")


def list_pages_of_coming_meetings() -> None:
    """Set `lists_pages` on upcoming meetings. One whose packet has been made keeps the 次第 that its members have."""
    packets = Distribution.objects.filter(paper=None).values("meeting")
    meetings = list(Meeting.objects.filter(lists_pages=False, status__in=AHEAD).exclude(pk__in=packets))
    for meeting in meetings:
        meeting.lists_pages = True
    save_all_as(meetings, SYSTEM, action="edit_meeting", reason="次第にページの記載を追加")


def _renew_search_documents() -> None:
    """Rebuild the search documents of agenda items and minutes that earlier releases made too widely searchable.

    Those releases let all staff find closed-session speech, and papers that were back in their department.
    """
    papers = MeetingPaper.objects.exclude(paper=None)
    closed = papers.exclude(paper__is_removed=False, paper__proposal__status__in=BEFORE_THE_COUNCIL)
    writing.renew_stored(KIND, closed.values("item"))
    meetings = AgendaItem.objects.exclude(is_public=True, meeting__is_public=True).values("meeting")
    writing.renew_stored(KIND, AgendaItem.objects.filter(meeting__in=meetings).values("pk"))
    writing.renew_stored(search_minutes.KIND, confidentiality.with_closed_speech().values("pk"))
