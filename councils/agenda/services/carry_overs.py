"""持越し: the items without a proposal that the last meeting put off. A proposal or a matter is offered again."""

from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet

from councils.agenda.services.agenda import add_block, add_item
from councils.meetings.locks import locked_meeting
from councils.models import AgendaItem, Meeting, Result
from history.writing import Actor

_COPIED = ("title", "subject", "presenter", "amendment", "incident", "is_public", "closed_ground")


def carried_over(meeting: Meeting) -> QuerySet[AgendaItem]:
    """Those that are on no later agenda yet; one query."""
    earlier = Q(held_on__lt=meeting.held_on) | Q(held_on=meeting.held_on, pk__lt=meeting.pk)
    last = Meeting.objects.held().filter(earlier, body=meeting.body_id).values("pk")[:1]
    taken = AgendaItem.objects.filter(carried_from=OuterRef("pk"), is_removed=False).order_by()
    put_off = Q(outcome__result=Result.CONTINUED, outcome__is_undone=False)
    typed = AgendaItem.objects.filter(proposal=None, matter_kind="", is_removed=False)
    return typed.filter(put_off, ~Exists(taken), meeting=last)


@transaction.atomic
def add_carried_items(meeting: Meeting, *, actor: Actor) -> list[AgendaItem]:
    """Put them on the agenda; a 諮問 keeps its number."""
    action = "add_carried_items"
    meeting = locked_meeting(meeting, actor, action)
    added = []
    for old in carried_over(meeting).select_related("block"):
        block = meeting.blocks.filter(kind=old.block.kind, is_removed=False).last()
        block = block or add_block(meeting, kind=old.block.kind, actor=actor)
        item = add_item(block, actor=actor, **{name: getattr(old, name) for name in _COPIED})
        item.carried_from, item.consultation = old, old.consultation
        added.append(item.store_as(actor, action=action))
    return added
