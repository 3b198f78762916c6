"""The service that puts a matter on a meeting's agenda together with its paper."""

from django.db import transaction
from django.utils import timezone

from councils.agenda.matters import Matter, open_items
from councils.agenda.services.agenda import add_item, give_number, last_block
from councils.letters.services.meeting_papers import sync_letter_paper
from councils.meetings.locks import locked_meeting
from councils.meetings.notifications import notify_secretariat
from councils.models import AgendaItem, BlockKind, Consultation, Meeting
from councils.papers.services import add_paper
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor


@transaction.atomic
def bring_matter(meeting: Meeting, *, matter: Matter, actor: Actor) -> AgendaItem:
    """Put the matter on the meeting's agenda with its paper, and return the agenda item.

    A consultation (諮問) gets a number, or keeps the one from an earlier meeting. Raises DomainError if the meeting
    cannot take the matter, for example because it is too early, or if the matter is on another agenda.
    """
    meeting = locked_meeting(meeting, actor, "add_agenda_item")
    if there := open_items(matter.code, matter.row.pk).order_by("pk").first():
        if there.meeting_id != meeting.pk:
            raise DomainError(f"「{matter}」は、{there.meeting}の次第に既にあります。")
        return there
    matter.require_fitting(meeting)
    block = last_block(meeting, matter.block, actor)
    presenters = matter.presenters(meeting.held_on)
    item = add_item(block, actor=actor, subject=matter.subject, presenters=presenters, **matter.item())
    link = {"matter_kind": matter.code, "matter_row": matter.row.pk}
    earlier = Consultation.objects.filter(body=meeting.body, items__in=AgendaItem.objects.filter(**link)).first()
    item.store_as(actor, action="add_agenda_item", consultation=earlier, matter_keys=matter.keys, **link)
    if block.kind == BlockKind.CONSULTATION:
        give_number(item, actor=actor)
        sync_letter_paper(item, actor=actor)
    if (content := matter.pdf(timezone.localdate())) or matter.text:
        add_paper(
            item,
            title=item.title,
            text=matter.text,
            content=content,
            file_name=matter.file_name,
            is_ready=matter.is_paper_ready,
            actor=actor,
        )
    notify_secretariat(item, "が、次第に追加されました。", actor)
    return item
