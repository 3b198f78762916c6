"""Steps of meetings, their agenda, attendance, results and minutes."""

from datetime import time, timedelta
from functools import partial

from django.db import transaction

from councils.agenda.candidates import ROUTES
from councils.agenda.services import agenda, carry_overs
from councils.meetings.services import attendance, convening, meeting_undos, meetings, outcomes, replies
from councils.minutes.services import minutes
from councils.models import BlockKind, Method, Result
from councils.models.votes import FITTING, NO_DECISION
from registry.records.states import Status
from tests.records.machine.rows import route_of
from tests.records.machine.steps import REASON, by, plain, result, step
from tests.records.machine.ward import OPENS, TODAY

AHEAD = ("preparing", "convened", "open")


def meeting_of(row):
    return row.meeting


def items_of(rows, meeting):
    return [item for item in rows.items if item.meeting_id == meeting.pk]


def has_come(rows, meeting):
    return meeting.held_on <= rows.today


def is_open_item(rows, item):
    return item.pk not in rows.outcome


@step(
    "partners",  # any row: the permission table asks for none
    when=lambda rows, _: sum(one.status in AHEAD for one in rows.meetings) < 3,
    weight=4,
    undo=by(meetings.cancel_meeting, result),
)
def create_meeting(ward, _):
    day = ward.day(0, 0, 0, 1, 7)
    forms = {"untimed": {}, "timed": {"starts_at": OPENS}, "written": {"replies_due_on": day}}
    values = forms[ward.one_of(*forms, "timed")]
    return partial(meetings.create_meeting, body=ward.term.body, term=ward.term, held_on=day, **values)


def edit(meeting, **values):
    kept = {name: getattr(meeting, name) for name in meetings.EDITABLE}
    return partial(meetings.edit_meeting, meeting, values=kept | values, lock=meeting.lock)


def old_day(meeting, moved):
    return edit(moved, held_on=meeting.held_on, replies_due_on=meeting.replies_due_on, starts_at=meeting.starts_at)


@step("meetings", action="edit_meeting", when=lambda rows, meeting: meeting.status in AHEAD, undo=old_day)
def postpone_meeting(ward, meeting):
    day = ward.day(-1, 0, 0, 0, 1, 7, 40)
    return edit(meeting, held_on=day, replies_due_on=day if meeting.is_written != ward.chance(0.2) else None)


plain(convening.convene_meeting, "meetings", reason=False, weight=0.1)
plain(
    meetings.cancel_meeting, "meetings", weight=0.8, undo=by(meeting_undos.undo_cancellation), after=["create_meeting"]
)
plain(
    meetings.open_meeting,
    "meetings",
    reason=False,
    when=lambda rows, meeting: has_come(rows, meeting) and items_of(rows, meeting),
    weight=8,
    undo=by(meeting_undos.undo_opening),
    after=["create_meeting", "add_agenda_item"],
    wishes=[TODAY],
)
plain(meeting_undos.undo_opening, "meetings", weight=0.5, after=["open_meeting"])
plain(
    meetings.abandon_meeting,
    "meetings",
    reason=False,
    when=has_come,
    weight=0.8,
    undo=by(meeting_undos.reopen_meeting),
    after=["create_meeting"],
)
plain(meeting_undos.reopen_meeting, "meetings", weight=0.7, after=["close_meeting"])


@step("meetings", after=["cancel_meeting"])
def undo_cancellation(ward, meeting):
    number = ward.one_of(None, max(one.number for one in ward.rows.meetings) + 1)
    return partial(meeting_undos.undo_cancellation, meeting, reason=REASON, number=number)


def close(ward, meeting, **values):
    ends_at = (ward.now + timedelta(minutes=1)).time() if meeting.held_on == ward.today else time(23)
    return partial(meetings.close_meeting, meeting, starts_at=meeting.starts_at or OPENS, ends_at=ends_at, **values)


@step("meetings", weight=3, undo=by(meeting_undos.reopen_meeting), after=["open_meeting"])
def close_meeting(ward, meeting):
    return close(ward, meeting, carry_over=ward.chance(0.7))


# The agenda


def candidates(rows):
    listed = {(item.proposal_id, route_of(item)) for item in rows.open_items}
    every = ((one, kind, route) for one in rows.proposals for kind, route in ROUTES.items())
    return [(one, kind) for one, kind, route in every if rows.waits(one, route) and (one.pk, route) not in listed]


@step("meetings", when=lambda rows, meeting: candidates(rows), weight=10, undo=by(agenda.remove_agenda_item, result))
def put_on_agenda(ward, meeting):
    too_late = list(agenda.asked_too_late(meeting))  # as a report, that is the final step `report_instead`
    any_one = [(one, kind) for one in ward.rows.proposals for kind in ROUTES if one not in too_late]
    usual = [(one, kind) for one, kind in candidates(ward.rows) if one not in too_late or kind != BlockKind.REPORT]
    proposal, kind = ward.one_of(*(ward.chance(0.9) and usual) or any_one)
    return partial(agenda.put_on_agenda, meeting, proposal, kind=kind)


def is_too_late(rows, meeting):
    return bool(agenda.asked_too_late(meeting))


@step("meetings", action="put_on_agenda", when=is_too_late, weight=4)
def report_instead(ward, meeting):
    proposal = agenda.asked_too_late(meeting).first() or ward.one_of(*ward.rows.proposals)
    return partial(agenda.put_on_agenda, meeting, proposal, kind=BlockKind.REPORT)


@transaction.atomic
def add_free_item(meeting, kind, *, actor):
    block = meeting.blocks.filter(kind=kind).first() or agenda.add_block(meeting, kind=kind, actor=actor)
    return agenda.add_item(block, title="制度について", actor=actor)


@step("meetings", weight=0.8, undo=by(agenda.remove_agenda_item, result))
def add_agenda_item(ward, meeting):
    return partial(add_free_item, meeting, ward.one_of(*BlockKind))


plain(
    carry_overs.add_carried_items,
    "meetings",
    reason=False,
    when=lambda rows, one: carry_overs.carried_over(one),
    weight=4,
    after=["close_meeting"],
)
plain(agenda.remove_agenda_item, "items", when=is_open_item, asked=meeting_of, weight=0.5)
plain(
    agenda.give_number,
    "items",
    reason=False,
    action="number_consultation",
    when=lambda rows, item: item.lacks_number,
    asked=meeting_of,
    weight=12,
    after=["put_on_agenda"],
)

# Attendance


def is_unrecorded(rows, meeting):
    members = [one for one in rows.attendances if one.meeting_id == meeting.pk]
    return has_come(rows, meeting) and not any(one.came or one.replied_on for one in members)


plain(
    attendance.record_all_present,
    "meetings",
    reason=False,
    when=lambda rows, meeting: meeting.status == "open" and not meeting.is_written and is_unrecorded(rows, meeting),
    weight=12,
    after=["open_meeting"],
)


@step("attendances", when=lambda rows, one: not rows.meeting[one.meeting_id].is_written, asked=meeting_of, weight=1.5)
def record_presence(ward, member):
    at = ward.now.time()
    stretch = ward.one_of((None, None), (None, None), (None, at), (at, None))
    return partial(attendance.record_presence, member, came=ward.one_of(True, True, False), stretches=[stretch])


@step(
    "meetings",
    when=lambda rows, meeting: meeting.is_written and meeting.status == "closed",
    weight=0.5,
    after=["record_first_replies", "close_meeting"],
)
@step(
    "meetings",
    name="record_first_replies",
    action="record_replies",
    when=lambda rows, meeting: meeting.is_written and meeting.status == "open" and is_unrecorded(rows, meeting),
    weight=12,
    after=["create_meeting", "add_agenda_item", "open_meeting"],
    wishes=["written", TODAY],
)
def record_replies(ward, meeting):
    in_time = min(meeting.held_on, ward.today)
    members = [one.pk for one in ward.rows.attendances if one.meeting_id == meeting.pk]
    days = {pk: (ward.one_of(in_time, in_time, in_time, ward.today, None), "") for pk in members}
    return partial(replies.record_replies, meeting, replies=days, lock=meeting.lock)


# Results


def settle(item, result, **values):
    conditions = "条件" if result == Result.CONDITIONAL else values.pop("conditions", "")
    values |= {"result": result, "method": Method.NONE, "conditions": conditions}
    return partial(outcomes.settle_items, item.meeting, [item], **values)


def undo_result(item, written):
    """One that repeats what was entered on the proposal's page is one fact with that, and its undo takes both."""
    (outcome,) = written
    repeats = item.proposal_id and not outcome.moved_file and outcome.result not in NO_DECISION
    return None if repeats else partial(outcomes.undo_outcome, outcome, reason=REASON)


@step("items", when=is_open_item, asked=meeting_of, weight=8, undo=undo_result)
def record_outcome(ward, item):
    is_gone = item.proposal_id and ward.rows.proposal[item.proposal_id].status == Status.WITHDRAWN
    usual = [one for one in FITTING[item.block.kind] if is_gone in (None, one == Result.WITHDRAWN)]
    result = ward.one_of(*usual if ward.chance(0.9) else Result)
    conditions = ward.one_of("", "条件") if result == Result.REPORTED else ""
    return settle(item, result, conditions=conditions, taken_at=ward.one_of(None, None, item.meeting.starts_at))


plain(outcomes.undo_outcome, "outcomes", weight=1.5, after=["record_outcome"])

# Minutes, as far as a result depends on them

plain(minutes.begin_minutes, "meetings", reason=False, when=lambda rows, one: items_of(rows, one), weight=1)
plain(minutes.send_minutes, "minutes", reason=False, weight=5, after=["begin_minutes"])
plain(minutes.settle_minutes, "minutes", weight=5, after=["send_minutes"])
plain(minutes.publish_minutes, "minutes", reason=False, weight=5, after=["settle_minutes", "close_meeting"])
plain(minutes.return_minutes, "minutes", weight=0.3, after=["send_minutes"])
