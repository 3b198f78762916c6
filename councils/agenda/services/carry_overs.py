"""Carries over (持越し) manually entered agenda items that were deferred, or whose meeting was cancelled.

A proposal or a matter is not carried over; it is suggested again instead.
"""

from collections.abc import Collection
from datetime import date

from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet

from councils.agenda.matters import SUGGESTED_FOR
from councils.agenda.presenters import presenters_of
from councils.agenda.services.agenda import add_item, last_block
from councils.letters.services.meeting_papers import letter_papers, sync_letter_paper
from councils.meetings.locks import locked_meeting
from councils.models import AgendaItem, Meeting, MeetingStatus, Result
from councils.papers.proposal_papers import add_filing_papers
from councils.papers.services import add_paper, attach
from nerima_core.files.services import content_of
from nerima_core.history.write_context import Actor
from registry.records.states import SETTLED

_COPIED = (
    "title", "subject", "presenter", "amendment", "incident", "is_public", "closed_ground", "proposal", "point",
    "is_oral", "public_title", "matter_keys",
)  # fmt: skip
_PUT_OFF = Q(is_removed=False, outcome__result=Result.CONTINUED, outcome__is_undone=False)
_CANCELLED = Q(meeting__status=MeetingStatus.CANCELLED)


def unfinished_items() -> QuerySet[AgendaItem]:
    """Return the manually entered agenda items that were deferred or removed.

    A consultation on one question (論点) about a settled proposal counts as one too. The result includes items that
    were taken up again or removed on purpose. If an item was carried over and its copy was removed, as when that
    meeting is cancelled, the copy is left out: the original is the pending one.
    """
    # A point returns with its proposal while that is pending, and on its own once the proposal has been reported.
    is_alone = Q(proposal=None) | (~Q(point="") & Q(proposal__status__in=SETTLED))
    return AgendaItem.objects.filter(_PUT_OFF | Q(is_removed=True, carried_from=None), is_alone, matter_kind="")


def waiting_items(day: date, last: QuerySet | None = None) -> QuerySet[AgendaItem]:
    """Return the manually entered agenda items that wait to be carried over to another meeting.

    They are those of `unfinished_items` that were deferred, or dropped with a cancelled meeting, and are not on a later
    agenda. Only meetings since `SUGGESTED_FOR` before `day` count, and the meeting `last` however old it is.
    """
    later = AgendaItem.objects.filter(pk__gt=OuterRef("pk"), meeting__body=OuterRef("meeting__body")).order_by()
    is_copy = Q(carried_from=OuterRef("pk"))
    is_same = Q(title=OuterRef("title")) | Q(consultation=OuterRef("consultation")) | Q(incident=OuterRef("incident"))
    taken = later.filter(is_copy | is_same & ~Q(meeting=OuterRef("meeting")), is_removed=False)
    is_owed = Q(meeting__held_on__gte=day - SUGGESTED_FOR)
    is_offered = is_owed if last is None else is_owed | Q(meeting=last)
    return unfinished_items().filter(_PUT_OFF | Q(is_dropped=True), ~Exists(taken), is_offered)


def carried_over(meeting: Meeting) -> QuerySet[AgendaItem]:
    """Return the pending agenda items that can be carried over to `meeting`, in one query.

    An item of a cancelled meeting qualifies even if `meeting` is held before that meeting's date.
    """
    earlier = Q(held_on__lt=meeting.held_on) | Q(held_on=meeting.held_on, pk__lt=meeting.pk)
    held = Meeting.objects.held().filter(earlier, body=meeting.body_id).values("pk")
    items = waiting_items(meeting.held_on, held[:1])
    return items.filter(Q(is_removed=True) | Q(meeting__in=held), meeting__body=meeting.body_id)


@transaction.atomic
def add_carried_items(meeting: Meeting, *, actor: Actor, only: Collection[int] | None = None) -> list[AgendaItem]:
    """Copy the pending carry-over items, or those with the pks in `only`, onto the meeting's agenda with their papers.

    A consultation (諮問) keeps its number.
    """
    action = "add_carried_items"
    meeting = locked_meeting(meeting, actor, action)
    added = []
    sources = carried_over(meeting).select_related("block")
    if only is not None:
        sources = sources.filter(pk__in=only)
    for source in sources:
        # copy the version that was last prepared
        old = source.carried_to.filter(_CANCELLED).order_by("pk").last() or source
        block = last_block(meeting, old.block.kind, actor)
        copied = {name: getattr(old, name) for name in _COPIED}
        item = add_item(block, actor=actor, presenters=presenters_of(old), **copied)
        item.carried_from, item.consultation = source, old.consultation
        added.append(item.store_as(actor, action=action))
        sync_letter_paper(item, actor=actor)
        add_filing_papers(item, actor=actor)
        _copy_papers(old, item, actor)
    return added


def _copy_papers(old: AgendaItem, item: AgendaItem, actor: Actor) -> None:
    """Copy the papers and attachments of `old` to `item`, as drafts because they were written for another date.

    Papers that come from a proposal or a council letter are left out, and so are those that were removed individually.
    """
    for paper in old.papers.filter(paper=None, is_from_filing=False).exclude(pk__in=letter_papers(old)):
        if paper.is_removed and paper.history.latest("history_id").action != "remove_agenda_item":
            continue
        values = {name: getattr(paper, name) for name in ("title", "text", "dated", "senders", "on_desk")}
        if paper.file:
            values |= {"content": content_of(paper.file), "file_name": paper.file.name}
        copy = add_paper(item, actor=actor, **values)
        for one in paper.attachments.filter(is_removed=False):
            if file := (one.same_as or one).file:
                attach(copy, name=one.name, content=content_of(file), file_name=file.name, actor=actor)
