"""Keep assessed works (事務) consistent with their activity when it is transferred or its registration is undone."""

from collections.abc import Collection, Iterator
from datetime import date

from django.db.models import QuerySet

from nerima_core.organization.reassignment import Transferring
from oversight.assessments.models import AssessedWork, WorkDepartment
from registry.activities.models import ActivityVersion
from registry.filing.procedure.undo_effects import Effect, named


def shares_of(activity: int, departments: Collection[int], on: date) -> QuerySet:
    """Return the WorkDepartment rows that link `departments` to the activity's assessed works with duties on `on`."""
    works = AssessedWork.objects.as_of(on).filter(activity=activity)
    rows = WorkDepartment.objects.standing().filter(department__in=departments, work__in=works)
    return rows.select_related("work").order_by("pk")


def move_share(share: WorkDepartment, transferring: Transferring) -> None:
    """Replace an assessed work's department with the target of a transfer, or remove it if the target is already
    listed.
    """
    target = transferring.target
    others = WorkDepartment.objects.standing().filter(work=share.work_id).exclude(pk=share.pk)
    if others.filter(department=target).exists():
        transferring.change(share, is_removed=True)
    else:
        name = target.full_name if others.filter(name=target.name).exists() else target.name
        transferring.change(share, department_id=target.pk, name=name)


def blocking_works(version: ActivityVersion) -> Iterator[Effect]:
    """Yield an Effect that blocks undoing an activity's first registration while assessed works refer to
    the activity.
    """
    works = AssessedWork.objects.standing().filter(activity=version.activity_id)
    if version.replaces_id is None and (names := named(works)):
        yield Effect(f"評価の対象の事務{names}が、この業務を指定しています。先に事務から業務を外してください。")
