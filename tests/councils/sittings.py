"""A meeting that is on: members called and present, an agenda with files that wait for the council."""

from datetime import date

from django.utils import timezone

from councils.agenda.services.agenda import add_block, add_item, edit_agenda_item, give_number
from councils.meetings.services.attendance import call_members
from councils.models import AgendaItem, BlockKind, Meeting, MeetingStatus, Presence, Subject, Term
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department
from registry.records.models import Proposal
from registry.records.proposals.services.scheduling import schedule_proposal
from tests.councils.factories import AppointmentFactory, TermFactory, meeting_of
from tests.records.factories import COUNCIL_DATE


def sitting(*, members: int = 7, present: int = 7, held_on: date = COUNCIL_DATE, term: Term | None = None) -> Meeting:
    """A meeting that is open, with `present` of `members` in the room from the opening on."""
    term = term or TermFactory()
    for _ in range(members):
        AppointmentFactory(term=term)
    meeting = meeting_of(term, held_on=held_on)
    called = call_members(meeting, actor=SYSTEM)
    # Nobody can be said to have come to a meeting of tomorrow.
    for place, attendance in enumerate(called if held_on <= timezone.localdate() else []):
        attendance.came = place < present
        attendance.save_as(SYSTEM, action="record_presence")
        if attendance.came:
            Presence(attendance=attendance).save_as(SYSTEM, action="record_presence")
    meeting.status = MeetingStatus.OPEN
    return meeting.save_as(SYSTEM, action="create_meeting")


def consulted(meeting: Meeting, proposal: Proposal, number: int | None = None) -> AgendaItem:
    """The file on the agenda as a 諮問 with its number."""
    schedule_proposal(proposal, actor=SYSTEM)
    block = meeting.blocks.filter(kind=BlockKind.CONSULTATION).first()
    block = block or add_block(meeting, kind=BlockKind.CONSULTATION, actor=SYSTEM)
    item = add_item(block, title=proposal.title, subject=Subject.PROPOSAL, proposal=proposal, actor=SYSTEM)
    give_number(item, number=number, actor=SYSTEM)
    return item


def told(meeting: Meeting, title: str = "監査について", proposal: Proposal | None = None) -> AgendaItem:
    """An item of a block of 報告."""
    block = meeting.blocks.filter(kind=BlockKind.REPORT).first()
    block = block or add_block(meeting, kind=BlockKind.REPORT, actor=SYSTEM)
    if proposal is not None:
        schedule_proposal(proposal, actor=SYSTEM)
    return add_item(block, title=title, subject=Subject.FREE, proposal=proposal, actor=SYSTEM)


def presented_by(item: AgendaItem, *departments: Department, outside_body: str = "") -> AgendaItem:
    """Choose the item's presenters, and leave the rest of it as it is."""
    kept = {name: getattr(item, name) for name in ("title", "is_public", "closed_ground", "public_title", "lock")}
    edit_agenda_item(item, departments=departments, outside_body=outside_body, actor=SYSTEM, **kept)
    item.refresh_from_db()
    return item


def adjourned(meeting: Meeting) -> Meeting:
    """The meeting is over, whatever became of its items."""
    meeting.status = MeetingStatus.CLOSED
    return meeting.save_as(SYSTEM, action="close_meeting")


def post_previewed(client, url, typed):
    """Send the form of a 開催通知 after looking at its preview."""
    preview = client.post(url, typed | {"preview": "1"})
    return client.post(url, typed | {"previewed": preview.context.get("previewed", "")})
