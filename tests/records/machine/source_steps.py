"""Steps that change what activities and files have copied, and the 一括反映 of it. Moves are in `move_steps.py`."""

from functools import partial

from nerima_core.organization import rules
from nerima_core.organization.models import Department
from registry.activities.entry_updates import services
from registry.file_register.models import FilePolicy
from tests.records.machine.steps import REASON, by, plain, result, step
from tests.records.machine.ward import TODAY


def save_counter(text, *, actor):
    rules.require_action(actor, "edit_reference")
    policy = FilePolicy.objects.first() or FilePolicy(publishes_small=False, basis="見本の要綱")
    return policy.store_as(actor, action="edit_reference", request_office=text)


@step("sections", action="edit_reference", weight=0.7)
def move_counter(ward, department):
    return partial(save_counter, ward.word("見本の窓口"))


def save_name(department, name, *, actor):
    rules.require_action(actor, "edit_organization")
    stored = Department.objects.get(pk=department.pk)
    return stored.store_as(actor, action="edit_organization", name=name, head_title=f"{name}長")


@step("sections", action="edit_organization", when=lambda rows, one: one.valid_to is None, weight=0.4)
def edit_department(ward, department):
    return partial(save_name, department, f"{ward.word('訂正')}課")


@step(
    "sections",
    when=lambda rows, department: rows.outdated,
    weight=2,
    undo=by(services.undo_entry_update, result),
    after=["move_counter"],
    wishes=[TODAY],
)
def update_entries(ward, department):
    cause, entries = ward.one_of(*ward.rows.outdated.items() or [(None, [])])
    chosen = [one.key for one in entries[ward.chance(0.2) :]]
    return partial(
        services.update_entries, cause=cause.key if cause else "", chosen=chosen, on=ward.day(), reason=REASON
    )


plain(
    services.undo_entry_update,
    "updates",
    when=lambda rows, update: not update.is_undone,
    weight=0.6,
    after=["update_entries"],
    wishes=[TODAY],
)
