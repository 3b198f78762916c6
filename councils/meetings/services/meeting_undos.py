"""Services that undo a meeting's opening, closing or cancellation, and record the reason."""

from typing import Any

from django.db import transaction
from django.db.models import QuerySet

from councils.agenda.candidates import standing, waiting
from councils.agenda.matters import open_items
from councils.meetings import notifications
from councils.meetings.locks import locked_meeting
from councils.meetings.services.meetings import save_meeting
from councils.meetings.services.outcomes import take_back
from councils.meetings.services.proposal_sync import route_of, sync_proposal_with_agenda, written_by
from councils.minutes.drafting import headings_of
from councils.minutes.services.minutes import update_headings
from councils.models import AgendaItem, BlockKind, Meeting, MeetingStatus, Minutes, Outcome, Result
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import with_note
from registry.records.proposals.upgrading import STORE_APPROVAL_DAY
from registry.records.states import Route


@transaction.atomic
def undo_opening(meeting: Meeting, *, reason: str, actor: Actor) -> Meeting:
    """Undo the meeting's opening (開会の取消し), and clear its items' start times.

    Members' replies and attendance are kept. Raises DomainError.
    """
    action = "undo_opening"
    meeting = locked_meeting(meeting, actor, action)
    if Outcome.objects.filter(item__meeting=meeting, is_undone=False).exists():
        raise DomainError("結果が記録された議題があります。先に、「当日」で結果を取り消してください。")
    if Minutes.objects.filter(meeting=meeting, settled_on__isnull=False).exists():
        raise DomainError("会議要録が確定しています。先に会議要録を差し戻してください。")
    for item in meeting.items.filter(begun_at__isnull=False):
        item.begun_at = None
        item.save_as(actor, action=action, reason=reason)
    last = meeting.history.filter(action="open_meeting").order_by("-history_id").first()
    planned = last and meeting.history.filter(history_id__lt=last.history_id).latest("history_id")
    # The start time was set by opening the meeting, so clear it.
    if planned and planned.starts_at is None and meeting.starts_at == last.starts_at:
        meeting.starts_at = meeting.ends_at = None
    meeting.status = _planned_status(meeting)
    return save_meeting(meeting, actor, action, reason)


@transaction.atomic
def reopen_meeting(meeting: Meeting, *, reason: str, actor: Actor) -> Meeting:
    """Undo the meeting's closing or abandonment (閉会・流会の取消し), and reopen the items that this carried over.

    Raises DomainError, MovedOn.
    """
    action = "reopen_meeting"
    meeting = locked_meeting(meeting, actor, action)
    if Minutes.objects.filter(meeting=meeting, published_on__isnull=False).exists():
        raise DomainError(
            "会議要録を公開しています。結果と出欠は閉会のまま訂正できます。閉会を取り消すには、先に公開を停止してください。"
        )
    for outcome in Outcome.objects.filter(item__meeting=meeting, is_undone=False):
        if written_by(outcome) in ("close_meeting", "abandon_meeting"):
            _require_not_listed_again(outcome.item)
            take_back(outcome, actor=actor, action=action, reason=reason)
    headings = headings_of(meeting)
    before = meeting.history.exclude(status=MeetingStatus.CLOSED).order_by("-history_id").first()
    was_held = (
        Outcome.objects.filter(item__meeting=meeting, is_undone=False).exists()
        or Minutes.objects.filter(meeting=meeting, settled_on__isnull=False).exists()
    )
    meeting.status = before.status if meeting.lacked_quorum and before and not was_held else MeetingStatus.OPEN
    meeting.ends_at, meeting.lacked_quorum = None, False
    save_meeting(meeting, actor, action, reason)
    update_headings(meeting, headings, actor=actor, action=action, reason=reason)
    return meeting


@transaction.atomic
def undo_cancellation(meeting: Meeting, *, reason: str, actor: Actor, number: int | None = None) -> list[AgendaItem]:
    """Undo the meeting's cancellation (中止の取消し), restore its agenda and papers, and return the items not restored.

    Items that have been handled differently since stay removed. Pass `number` if another meeting has taken this
    meeting's number. Raises ValidationError.
    """
    action = "undo_cancellation"
    meeting = locked_meeting(meeting, actor, action)
    cancelled = meeting.history.latest("history_id")
    dropped = _dropped_items(meeting)
    meeting.status, meeting.cancel_reason, meeting.number = _planned_status(meeting), "", number or meeting.number
    save_meeting(meeting, actor, action, reason)
    left_out = []
    for item in dropped:
        if not _can_return(item, cancelled):
            left_out.append(item)
            continue
        item.store_as(actor, action=action, reason=reason, is_removed=False, is_dropped=False, marks_closed_pages=True)
        for paper in item.papers.filter(is_removed=True):
            if paper.history.latest("history_id").action == "remove_agenda_item":
                paper.store_as(actor, action=action, reason=reason, is_removed=False)
        if item.proposal is not None:
            sync_proposal_with_agenda(item.proposal, actor=actor, action=action, reason=reason)
    words = with_note("の中止は取り消されました。", f"理由：{reason}")
    notifications.notify_departments(meeting, words, actor, also=left_out)
    return left_out


def _planned_status(meeting: Meeting) -> MeetingStatus:
    return MeetingStatus.CONVENED if meeting.convened_on else MeetingStatus.PREPARING


def _require_not_listed_again(item: AgendaItem) -> None:
    kind = BlockKind.CONSULTATION if route_of(item) == Route.CONSULTATION else BlockKind.REPORT
    if item.proposal_id and (later := standing(kind).filter(proposal=item.proposal_id).first()):
        raise DomainError(
            f"持ち越した「{item}」は、{later.meeting}の次第にあります。"
            "その会議で扱ってください。他の議題の結果と出欠は、閉会のまま訂正できます。"
        )


def _dropped_items(meeting: Meeting) -> QuerySet[AgendaItem]:
    """Return the agenda items removed by the meeting's latest cancellation, excluding those left out by an earlier
    undo.
    """
    items = meeting.items.filter(is_dropped=True).select_related("block", "proposal")
    earlier_undo = meeting.history.filter(action="undo_cancellation").order_by("history_id").last()
    if earlier_undo is None:
        return items
    removals = AgendaItem.history.filter(action="remove_agenda_item", history_date__gt=earlier_undo.history_date)
    return items.filter(pk__in=removals.values("id"))


def _can_return(item: AgendaItem, cancelled: Any) -> bool:
    if item.carried_from is not None:
        source = item.carried_from
        is_taken = source.carried_to.filter(is_removed=False).exists()
        put_off = Outcome.objects.filter(item=source, is_undone=False, result=Result.CONTINUED)
        return not is_taken and (source.is_removed or put_off.exists())
    kind = BlockKind.REPORT if item.reports_filing else BlockKind.CONSULTATION
    if item.proposal is None:
        elsewhere = open_items(item.matter_kind, item.matter_row) if item.matter_row else item.carried_to.all()
        return not elsewhere.filter(is_removed=False).exists()
    # A proposal withdrawn or decided before the cancellation still needs its result at this meeting.
    later_writes = item.proposal.history.filter(history_date__gt=cancelled.history_date)
    is_as_then = not later_writes.exclude(action=STORE_APPROVAL_DAY).exists()
    fits = is_as_then or waiting(kind).filter(pk=item.proposal.pk).exists()
    return fits and not standing(kind).filter(proposal=item.proposal_id).exists()
