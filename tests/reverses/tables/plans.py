"""予定の変更."""

from datetime import timedelta

from nerima_core.common.wareki import PartialDate
from registry.filing.plan_changes import services
from registry.filing.timeline import Plan
from tests.records.factories import draft, the_record
from tests.registry.test_consistency import notified
from tests.reverses.pairs import REASON, Pair, start
from tests.reverses.ward import DAY

SOON, LATER = DAY + timedelta(days=60), DAY + timedelta(days=120)
GIVEN_UP = {"PlanChange*status*withdrawn*": "nothing is deleted: the request stays, without effect"}
CLOSED = GIVEN_UP | {"PlanChange.return_reason: *": "it says why", "task plan_changes_* lost *": "it is asked for anew"}


def ask(w):
    w.change = services.submit_plan_change(Plan(w.record, SOON), on=LATER, chosen=[], reason=REASON, actor=w.clerk)
    return w.change


def withdraw(w):
    return services.withdraw_plan_change(w.change, reason=REASON, actor=w.clerk)


@start(on=DAY)
def coming(w):
    w.record = the_record(notified(draft(department=w.department, linked_on=PartialDate.of(SOON))))


@start(coming)
def asked(w):
    ask(w)


@start(asked)
def approved(w):
    services.approve_plan_change(w.change, actor=w.head)


PAIRS = [
    Pair("submit_plan_change", coming, ask, withdraw, stays=GIVEN_UP),
    Pair(
        "approve_plan_change",
        asked,
        lambda w: services.approve_plan_change(w.change, actor=w.head),
        withdraw,
        stays=CLOSED,
    ),
    Pair(
        "accept_plan_change",
        approved,
        lambda w: services.accept_plan_change(w.change, actor=w.office),
        lambda w: services.undo_plan_change(w.change, reason=REASON, actor=w.office),
    ),
]
