"""Keep assessed works (事務) consistent with their activity when it is transferred or its registration is undone."""

from collections.abc import Collection, Iterator
from datetime import date

from django.db.models import QuerySet

from nerima_core.organization.reassignment import Transferring
from oversight.assessments.models import AssessedWork, WorkDepartment
from registry.activities.models import ActivityVersion
from registry.filing.procedure.undo_effects import Effect, named


def shares_of(activity: int, departments: Collection[int], on: date) -> QuerySet:
    """Return the rows that list `departments` as responsible for an activity's work under privacy impact assessment.

    Work (事務) whose assessment reports ceased to be published by the day `on` is left out.
    """
    works = AssessedWork.objects.as_of(on).filter(activity=activity)
    rows = WorkDepartment.objects.standing().filter(department__in=departments, work__in=works)
    return rows.select_related("work").order_by("pk")


def move_share(share: WorkDepartment, transferring: Transferring) -> None:
    """Move a department's responsibility for work under privacy impact assessment to the target of a transfer.

    If the target department is already listed for that work (事務), the row `share` is removed instead.
    """
    target = transferring.target
    others = WorkDepartment.objects.standing().filter(work=share.work_id).exclude(pk=share.pk)
    if others.filter(department=target).exists():
        transferring.change(share, is_removed=True)
    else:
        name = target.full_name if others.filter(name=target.name).exists() else target.name
        transferring.change(share, department_id=target.pk, name=name)


def blocking_works(version: ActivityVersion) -> Iterator[Effect]:
    """Yield an obstacle to undoing an activity's first registration if work under assessment refers to the activity.

    That is work (事務) that is subject to a privacy impact assessment.
    """
    works = AssessedWork.objects.standing().filter(activity=version.activity_id)
    if version.replaces_id is None and (names := named(works)):
        yield Effect(f"評価の対象の事務{names}が、この業務を指定しています。先に事務から業務を外してください。")
