"""The abstract model of a request to change a plan (予定の変更). An app supplies the concrete model."""

from collections.abc import Iterable
from typing import ClassVar

from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.validators import reason_text
from nerima_core.history.models import TrackedModel
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped
from registry.filing.states import FilingStatus


class AbstractPlanChange(DepartmentScoped, TrackedModel):
    """A request to move or cancel a register entry's start, change or end that was accepted for `day` (予定の変更)."""

    table: ClassVar[type[AbstractPlanChange]]  # the concrete model, which its app sets at startup

    department = models.ForeignKey(Department, models.PROTECT, related_name="+", verbose_name="所管課")
    status = models.CharField("状態", max_length=16, choices=FilingStatus)
    title = models.TextField("件名")
    day = models.DateField("予定の日")  # for an end, the first day no longer in force
    on = models.DateField("変更後の日", null=True, blank=True)  # None means that the plan is canceled
    due_on = models.DateField("受理の期限")  # accepting it after this date corrects the past
    # String keys, not foreign keys, because most of the tables belong to higher apps. The first is the plan that the
    # request was made for.
    members = models.JSONField("対象の予定", default=list, editable=False)
    reason = models.TextField("理由", validators=[reason_text])
    return_reason = models.TextField("差戻し・取下げ・取消しの理由", blank=True)

    class Meta:
        abstract = True

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return reverse("view_planchange", args=[self.pk])

    @property
    def is_final(self) -> bool:
        """Whether the request cancels a register entry's scheduled start or change. That cannot be undone."""
        return self.on is None and any(one["key"].endswith("start") for one in self.members[:1])

    @property
    def is_duplicate(self) -> bool:
        """Whether the request withdraws whole register entries because they were filed twice."""
        return any(member.get("is_duplicate") for member in self.members)

    @property
    def is_late(self) -> bool:
        """Whether accepting this request to move or cancel a scheduled date would now have retroactive effect.

        That is so if the scheduled date has arrived, or the new date has passed.
        """
        today = timezone.localdate()
        return self.day <= today or (self.on or today) < today

    @property
    def is_undoable(self) -> bool:
        return not self.is_final and min(self.day, self.on or self.day) > timezone.localdate()

    @classmethod
    def shared_with(cls, departments: Iterable[int]) -> Q:
        """Return a Q for the rescheduling requests that all staff may see: the accepted ones.

        The register entries that they concern are visible to all staff too.
        """
        return Q(status=FilingStatus.REGISTERED)


def plan_changes() -> models.QuerySet[AbstractPlanChange]:
    """Return a QuerySet of all plan change requests, from the concrete model."""
    return AbstractPlanChange.table._default_manager.all()
