"""Steps on what is accepted for a later day: its day moves, its end is called off, a change comes before it."""

from datetime import timedelta
from functools import partial

from django.db import transaction

from registry.activities import services as activities
from registry.file_register.services.drafting import edit_personal_file
from registry.file_register.services.steps import revise_personal_file
from registry.filing.plan_changes import services
from registry.filing.procedure import transitions
from registry.filing.states import HANDED_ON
from registry.records.proposals.services import drafting
from registry.records.register.services import amending
from registry.records.states import Route
from tests.records.machine.proposal_steps import WITHDRAW
from tests.records.machine.steps import REASON, by, plain, result, step
from tests.registry.answers import request_plan_change

OWN_WORDS = "先の変更"
LATER = 40  # as a wish for `Ward.day`
ASKING = {"action": services.SUBMIT, "asked": lambda plan: plan.version, "wishes": [LATER]}
ASKING |= {"undo": by(services.withdraw_plan_change, result), "after": ["abolish_activity"]}


@step("plans", weight=4, **ASKING)
def move_day(ward, plan):
    chosen = [one.key for one in ward.rows.plans if ward.chance(0.5)] if ward.chance(0.3) else None
    on = ward.day(-1, 0, 1, 3, 7, 20, 45, 60)
    return partial(request_plan_change, plan, on=on, chosen=chosen, reason=REASON)


@step("plans", when=lambda rows, plan: plan.is_end, weight=2, **ASKING)
def call_off_end(ward, plan):
    return partial(request_plan_change, plan, on=None, reason=REASON)


@transaction.atomic
def ask_and_accept(plan, *, actor, **options):
    """The office needs nobody's approval, so its request and its acceptance are one step here."""
    return services.accept_plan_change(request_plan_change(plan, reason=REASON, actor=actor, **options), actor=actor)


BY_THE_OFFICE = {"action": services.SUBMIT, "asked": lambda plan: plan.version}
NEW_SHEET = ["create_proposal", "request_approval", "approve_proposal", "accept_proposal"]


@step("plans", when=lambda rows, plan: plan.is_start, after=NEW_SHEET, wishes=[7, Route.NOTIFICATION], **BY_THE_OFFICE)
def call_off_start(ward, plan):
    return partial(ask_and_accept, plan, on=None)


@step("passed_plans", **BY_THE_OFFICE)
def call_off_late(ward, plan):
    return partial(ask_and_accept, plan, on=None, chosen=[])


@step("passed_plans", weight=0.5, **BY_THE_OFFICE)
def move_day_late(ward, plan):
    return partial(ask_and_accept, plan, on=plan.day + timedelta(days=ward.one_of(1, 3, 20)))


@step("passed_plans", when=lambda rows, plan: plan.is_start, weight=0.5, **BY_THE_OFFICE)
def strike_duplicate(ward, plan):
    return partial(ask_and_accept, plan, on=None, chosen=[], is_duplicate=True)


def move_back(change, accepted):
    """Nothing leads back from a day that has come."""
    return partial(services.undo_plan_change, change, reason=REASON) if accepted.is_undoable else None


@step(
    "records",
    action=services.SUBMIT,
    when=lambda rows, one: one.valid_from and one.valid_from > rows.today,
    after=NEW_SHEET,
    wishes=[7, Route.NOTIFICATION],  # a new sheet that begins in a week, and needs no council
)
def move_sheet(ward, record):
    """It needs the head's approval."""
    plan = next((one for one in ward.rows.plans if one.version == record), None)
    plan = plan or services.Plan(record, ward.today)
    return partial(request_plan_change, plan, on=ward.day(1, 3, 20, 45), reason=REASON)


ASKED = {"after": ["move_day"], "wishes": [LATER]}
plain(services.approve_plan_change, "plan_changes", reason=False, weight=6, after=["move_sheet"], wishes=[LATER])
plain(services.accept_plan_change, "plan_changes", reason=False, weight=8, undo=move_back, **ASKED)
plain(services.withdraw_plan_change, "plan_changes", when=lambda rows, one: one.status in HANDED_ON, **ASKED)
plain(services.undo_plan_change, "plan_changes", weight=0.5, after=["accept_plan_change"], wishes=[LATER])


def is_followed(rows, version):
    """In force, and something is accepted for a later day."""
    return version.in_force(rows.today) and version.valid_to is not None


def change_before(table, revise, edit, abolish):
    @transaction.atomic
    def file_change(version, *, values, on, actor):
        draft = revise(version, reason=REASON, starts_on=on, actor=actor)
        return transitions.submit(edit(draft, values=values, lock=draft.lock, actor=actor), actor=actor)

    options = {"action": revise.__name__, "when": is_followed, "after": [abolish], "wishes": [LATER]}

    @step(table, name=f"change_{table}_before", weight=3, undo=by(transitions.withdraw, result), **options)
    def call(ward, version):
        values = ward.mirrored(version.REGISTER, {ward.one_of("name", "purpose"): ward.word(OWN_WORDS)})
        return partial(file_change, version, values=values, on=ward.day(1, 3, 7))


change_before("activities", activities.revise_activity, activities.edit_activity, "abolish_activity")
change_before("files", revise_personal_file, edit_personal_file, "abolish_personal_file")


@transaction.atomic
def draft_before(record, *, values, on, actor):
    proposal = amending.revise_record(record, title="変更", reason=REASON, actor=actor, starts_on=on)
    (change,) = proposal.records()
    drafting.edit_record(change, values=values, lock=change.lock, actor=actor)
    return proposal


@step("records", action="revise_record", when=is_followed, weight=3, undo=WITHDRAW, after=["accept_proposal"])
def change_record_before(ward, record):
    values = {"purpose": ward.word(OWN_WORDS)}
    return partial(draft_before, record, values=values, on=ward.day(1, 3, 7))
