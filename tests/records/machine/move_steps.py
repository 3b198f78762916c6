"""Steps that take an activity to another department: 移管 and 組織改正, with their undos."""

from functools import partial

from django.utils import timezone

from nerima_core.organization.models import OrganizationChange
from nerima_core.organization.reorganizing import NewDepartment
from nerima_core.organization.reorganizing import reorganize as reorganize_departments
from nerima_core.organization.staff_moves.cancellations import cancel_change
from registry.activities.transfers import services as transfers
from tests.records.machine.register_steps import goes_on
from tests.records.machine.steps import REASON, by, plain, result, step

AHEAD = 7  # as a wish for `Ward.day`


@step("activities", when=goes_on, weight=2.5, undo=by(transfers.undo_activity_transfer, result))
def transfer_activity(ward, version):
    target = ward.one_of(*(one for one in ward.departments if one.pk != version.department_id))
    return partial(transfers.transfer_activity, version, department=target, on=ward.day(), reason=REASON)


plain(
    transfers.undo_activity_transfer,
    "transfers",
    when=lambda rows, transfer: not transfer.is_undone,
    asked=lambda transfer: transfer.activity,
    after=["transfer_activity"],
)


def cancel(department, after):
    """Only until its day."""
    change = OrganizationChange.objects.latest("pk")
    return partial(cancel_change, change, reason=REASON) if change.on > timezone.localdate() else None


@step("sections", when=lambda rows, one: one.valid_to is None, weight=0.7, undo=cancel)
def reorganize(ward, department):
    """A new name, or a merger while two departments remain."""
    others = [one for one in ward.rows.sections if one.valid_to is None and one != department]
    is_merger = len(others) > 1 and ward.chance(0.3)
    after = ward.one_of(*others) if is_merger else NewDepartment(f"{ward.word('見本')}課", department.parent, "課長")
    return partial(reorganize_departments, [department], [after], on=ward.day(0, 1, AHEAD, 40), reason=REASON)


plain(
    cancel_change,
    "reorganizations",
    action="cancel_reorganization",
    when=lambda rows, change: not change.is_cancelled and change.on > rows.today,
    after=["reorganize"],
    wishes=[AHEAD],
)
