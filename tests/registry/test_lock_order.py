"""Whoever writes to an entry locks its activity first, so that no two steps can each wait for the other."""

import re
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from threading import Event

import pytest
from django.db import connection, connections, transaction

from nerima_core.history.write_context import SYSTEM
from registry.activities import services
from registry.activities.models import Activity, ActivityVersion, PlanChange
from registry.activities.transfers.services import transfer_activity
from registry.filing.plan_changes import services as plans
from registry.filing.procedure import transitions
from registry.records.contracts.services.contracts import record_contract
from registry.records.models import OutsourcingVersion, Proposal
from registry.records.proposals.services.undoing import undo_acceptance
from registry.records.sheets.kinds import OUTSOURCING
from tests.records.factories import section
from tests.registry.answers import request_plan_change
from tests.registry.factories import submitted_change_of
from tests.registry.test_plans import APRIL, MARCH, TODAY, WHY, build, change, in_force, plan_of
from tests.writes import rolled_back

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.only_on("postgresql")]
LOCKS_ACTIVITY = re.compile(r'^SELECT [^(]* FROM "registry_activity" .*FOR (NO KEY )?UPDATE')


def take(step, reached_activity):
    def watch(execute, sql, *arguments):
        if LOCKS_ACTIVITY.search(sql):
            reached_activity.set()
        return execute(sql, *arguments)

    try:
        with connection.execute_wrapper(watch), rolled_back(step):
            step()
    finally:
        connections.close_all()


def test_a_step_holds_no_lock_while_it_waits_for_the_activity():
    ward = build()
    march = change(ward, ward.version, MARCH, purpose="三月の目的")
    contract = in_force(ward, OUTSOURCING, starts=APRIL)
    office = {"reason": WHY, "actor": ward.office}
    asked = request_plan_change(plan_of(contract, APRIL), on=None, **office)
    steps = [
        partial(request_plan_change, plan_of(march, MARCH), on=APRIL, **office),
        partial(plans.accept_plan_change, asked, actor=ward.office),
        partial(services.revise_activity, march, reason=WHY, actor=ward.clerk),
        partial(services.abolish_activity, march, on=APRIL, **office),
        partial(transitions.register, submitted_change_of(ward.other, purpose="別の目的"), on=APRIL, actor=SYSTEM),
        partial(transfer_activity, ward.version, department=section("国保課"), on=TODAY, **office),
        partial(undo_acceptance, contract.proposal, **office),
        partial(record_contract, contract, values={"contract_number": "第1号"}, lock=contract.lock, actor=ward.clerk),
    ]
    for step in steps:
        reached_activity = Event()
        with ThreadPoolExecutor(1) as pool, transaction.atomic():
            list(Activity.objects.select_for_update())
            taken = pool.submit(take, step, reached_activity)
            assert reached_activity.wait(timeout=30), step
            for model in (ActivityVersion, Proposal, OutsourcingVersion, PlanChange):
                assert list(model.objects.select_for_update(nowait=True))
        taken.result()
