"""The open cases, each with the steps that would bring it nearer to an end."""

from datetime import timedelta
from functools import partial

from councils.agenda.services import agenda
from councils.meetings.services import meetings, outcomes
from councils.models import Result
from registry.activities import services as activities
from registry.file_register.services.steps import register_personal_file
from registry.filing.plan_changes import services as plans
from registry.filing.procedure import transitions
from registry.records.proposals.services import settling, steps, undoing
from registry.records.states import UNDECIDED, Route, Status
from tests.records.machine.meeting_steps import close, settle
from tests.records.machine.steps import REASON


def open_cases(ward):
    """(what it is and the state in which it is, calls). A misfit can be dismissed or refreshed, and is left out."""
    rows = ward.rows
    for versions, register in [
        (rows.activities, activities.register_activity),
        (rows.files, register_personal_file),
    ]:
        for version in (one for one in versions if one.status in UNDECIDED):
            days = [(one.valid_from, one.valid_to) for one in rows.course(version)]
            on = max([ward.today, *(first for first, _ in days)]) + timedelta(days=1)
            onward = (
                partial(transitions.submit, version)
                if version.status == Status.DRAFT
                else partial(register, version, on=on)
            )
            onward = partial(transitions.approve, version) if version.status == Status.AWAITING_HEAD else onward
            yield (version, version.status, *days), [onward, partial(transitions.withdraw, version, reason=REASON)]
    for proposal in (one for one in rows.proposals if one.status in UNDECIDED):
        sheets = rows.sheets(proposal)
        state = [(one.status, one.route, *((it.valid_from, it.valid_to) for it in rows.course(one))) for one in sheets]
        yield (proposal, proposal.status, *state), list(of_proposal(ward, proposal))
    for change in (one for one in rows.plan_changes if one.status in UNDECIDED):
        yield (change, change.status), [partial(plans.withdraw_plan_change, change, reason=REASON)]
    for meeting in rows.meetings:
        items = [item for item in rows.items if item.meeting_id == meeting.pk]
        left = [item for item in items if item.pk not in rows.outcome]
        state = [(item.pk, item in left, item.proposal_id and rows.proposal[item.proposal_id].status) for item in items]
        members = [(one.came, one.replied_on) for one in rows.attendances if one.meeting_id == meeting.pk]
        if meeting.status not in ("closed", "cancelled") or left:
            yield (meeting, meeting.status, *state, *members), list(of_meeting(ward, meeting, items, left))


def of_proposal(ward, proposal):
    if proposal.is_waiting:
        if ward.rows.waits(proposal, Route.REPORT):
            yield partial(settling.report_proposal, proposal, on=ward.today)
        yield partial(settling.decide_proposal, proposal, council_date=ward.today, consultation_number="90")
        yield partial(undoing.undo_acceptance, proposal, reason=REASON)
        yield partial(undoing.undo_decision, proposal, reason=REASON)
    yield partial(steps.withdraw_proposal, proposal, reason=REASON)


def of_meeting(ward, meeting, items, left):
    if meeting.status in ("preparing", "convened"):
        yield partial(meetings.cancel_meeting, meeting, reason=REASON)
        return
    if meeting.status == "open":
        yield from (partial(agenda.remove_agenda_item, item, reason=REASON) for item in left)  # the cheapest first
        yield close(ward, meeting, carry_over=True)
        done = [ward.rows.outcome[item.pk] for item in items if item not in left]
        yield from (partial(outcomes.undo_outcome, outcome, reason=REASON) for outcome in done)
    for item in left:
        yield from (settle(item, result) for result in (Result.CONTINUED, Result.WITHDRAWN))
        if item.proposal_id:  # its result was entered on its own page
            yield partial(undoing.undo_decision, item.proposal, reason=REASON)
