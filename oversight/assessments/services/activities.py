"""A 事務 and its business: its share goes with a transfer, and it stands on the registration."""

from collections.abc import Collection, Iterator
from datetime import date

from django.db.models import QuerySet

from nerima_core.organization.reassignment import Transferring
from oversight.assessments.models import AssessedWork, WorkDepartment
from registry.activities.models import ActivityVersion
from registry.filing.procedure.undo_effects import Effect, named


def shares_of(activity: int, departments: Collection[int], on: date) -> QuerySet:
    """The departments' shares in the 事務 of the business that still have duties."""
    works = AssessedWork.objects.as_of(on).filter(activity=activity)
    rows = WorkDepartment.objects.standing().filter(department__in=departments, work__in=works)
    return rows.select_related("work").order_by("pk")


def move_share(share: WorkDepartment, transferring: Transferring) -> None:
    """The new department takes the old one's place in the list, unless it is in it already."""
    target = transferring.target
    others = WorkDepartment.objects.standing().filter(work=share.work_id).exclude(pk=share.pk)
    if others.filter(department=target).exists():
        transferring.change(share, is_removed=True)
    else:
        name = target.full_name if others.filter(name=target.name).exists() else target.name
        transferring.change(share, department_id=target.pk, name=name)


def works_in_the_way(version: ActivityVersion) -> Iterator[Effect]:
    """For the undo of a first registration."""
    works = AssessedWork.objects.standing().filter(activity=version.activity_id)
    if version.replaces_id is None and (names := named(works)):
        yield Effect(f"評価の対象の事務{names}が、この業務を指定しています。先に事務から業務を外してください。")
