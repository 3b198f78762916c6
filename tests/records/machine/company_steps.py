"""Steps that give a contract to another company. Each fact bears the name of the company that it was entered for."""

from functools import partial

from django.db import transaction
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from registry.records.contracts.services import supervision
from registry.records.proposals.services import settling, steps
from registry.records.proposals.services.routes import offered_routes
from registry.records.sheets.kinds import OUTSOURCING
from registry.records.states import Route
from tests.records.factories import OUTSOURCING_VALUES
from tests.records.machine.proposal_steps import WINNER, draft_change, is_latest, period
from tests.records.machine.steps import step


@transaction.atomic
def award(record, values, day, *, actor):
    """Draft, approve and accept the change. Before the Act it then waits for the council."""
    proposal = draft_change(record, lambda change: values, actor=actor)
    proposal = steps.approve_proposal(
        steps.request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate()
    )
    notified = [sheet for sheet in proposal.records() if Route.NOTIFICATION in offered_routes(sheet, day)]
    return settling.accept_proposal(proposal, routes=dict.fromkeys(notified, Route.NOTIFICATION), actor=SYSTEM)


@step("outsourcings", action="revise_record", when=is_latest, weight=2, after=["migrate_record"], wishes=[OUTSOURCING])
def change_company(ward, record):
    name = ward.word(WINNER)
    values = {field: value for field, value in OUTSOURCING_VALUES.items() if not getattr(record, field)}
    values |= period(ward, OUTSOURCING, is_change=True)
    # The editor sends the former company's rows along.
    subcontracts = [*record.subcontracts, {"name": "見本運送", "work": name, "permitted_on": ""}]
    return partial(award, record, values | {"partner_name": name, "subcontracts": subcontracts}, ward.today)


@step(
    "outsourcings",
    action="add_supervision",
    when=lambda rows, record: record.in_force(rows.today),
    weight=2,
    after=["migrate_record"],
    wishes=[OUTSOURCING],
)
def inspect_company(ward, record):
    values = {"kind": "inspection", "on": ward.today, "by_whom": "係長", "text": record.partner_name}
    values["checks"] = [{"item": record.partner_name, "result": "unmet", "note": "見本"}]
    return partial(supervision.add_supervision, record, values=values | {"contract_version": record})
