"""The cases under way when a walk begins, each a step or two from an end state."""

from datetime import timedelta

from django.utils import timezone

from councils.agenda.candidates import ROUTES
from councils.agenda.services import agenda
from councils.meetings.services import attendance, meetings
from councils.models import BlockKind
from registry.records.proposals.services import settling, steps
from registry.records.proposals.services.routes import offered_routes
from registry.records.register.services import record_ends
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from registry.records.states import Route
from tests.records.machine.meeting_steps import add_free_item
from tests.records.machine.proposal_steps import draft, migration, sheet
from tests.records.machine.steps import REASON
from tests.records.machine.ward import BEFORE_THE_ACT, OPENS


def prepare(ward):
    """Three records in force, five proposals, a meeting that is open with its quorum, and one that is planned."""
    first, second, third = ward.rows.activities
    migration(ward, second, OUTSOURCING)(actor=ward.office)
    migration(ward, third, OUT_OF_PURPOSE)(actor=ward.office)
    ending = migration(ward, third, LINKAGE)(actor=ward.office)
    values = {"title": "終了", "ends_on": ward.day(40), "reason": REASON}
    submit(ward, record_ends.end_record(ending, **values, actor=ward.clerk(third.department_id)))

    actor = ward.secretary
    meeting = plan_meeting(ward, ward.today)
    for activity, kind, route in [
        (first, LINKAGE, Route.CONSULTATION),
        (first, OUTSOURCING, Route.CONSULTATION),
        (second, PROVISION, Route.REPORT),
    ]:
        proposal = accepted(ward, activity, kind, route)
        (block,) = (block for block, its in ROUTES.items() if its == proposal.records()[0].route)
        item = agenda.put_on_agenda(meeting, proposal, kind=block, actor=actor)
        if item.lacks_number:
            agenda.give_number(item, actor=actor)
    for _ in range(4):
        add_free_item(meeting, BlockKind.OTHER, actor=actor)
    attendance.record_all_present(meetings.open_meeting(meeting, actor=actor), actor=actor)

    # Before the Act, the next meeting comes too late for this 諮問.
    accepted(ward, second, LINKAGE, Route.CONSULTATION)
    plan_meeting(ward, ward.today + timedelta(days=45 if ward.first_day == BEFORE_THE_ACT else 0))


def plan_meeting(ward, day):
    values = {"body": ward.term.body, "term": ward.term, "held_on": day, "starts_at": OPENS}
    return meetings.create_meeting(**values, actor=ward.secretary)


def submit(ward, proposal):
    steps.request_approval(proposal, actor=ward.clerk(proposal.department_id))
    return steps.approve_proposal(proposal, actor=ward.head(proposal.department_id), on=timezone.localdate())


def accepted(ward, activity, kind, route):
    """By `route` if the law of the day offers it."""
    clerk = ward.clerk(activity.department_id)
    proposal = submit(ward, draft(activity, [sheet(ward, activity, kind)], actor=clerk))
    routes = {one: route for one in proposal.records() if route in offered_routes(one, ward.today)}
    return settling.accept_proposal(proposal, routes=routes, actor=ward.office)
