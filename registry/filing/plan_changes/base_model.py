"""The fields of a request to change a plan (予定の変更). An app supplies the table."""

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
from registry.filing.states import ActivityStatus


class AbstractPlanChange(DepartmentScoped, TrackedModel):
    """予定の変更: a request to move what is accepted for `day`, or to call its end off."""

    table: ClassVar[type[AbstractPlanChange]]  # the concrete model, which its app sets while it starts

    department = models.ForeignKey(Department, models.PROTECT, related_name="+", verbose_name="所管課")
    status = models.CharField("状態", max_length=16, choices=ActivityStatus)
    title = models.TextField("件名")
    day = models.DateField("予定の日")  # of an end, the first without force
    on = models.DateField("変更後の日", null=True, blank=True)  # None: the end is called off
    due_on = models.DateField("受理の期限")  # afterwards its acceptance corrects the past
    # Keys and no foreign keys, since most of the tables are of apps above this one. The first was asked about.
    members = models.JSONField("対象の予定", default=list, editable=False)
    reason = models.TextField("理由", validators=[reason_text])
    return_reason = models.TextField("差戻し・取下げ・取消しの理由", blank=True)

    class Meta:
        abstract = True

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        """Its page."""
        return reverse("view_planchange", args=[self.pk])

    @property
    def is_final(self) -> bool:
        """Whether it calls off a start or a change, which no undo brings back."""
        return self.on is None and any(one["key"].endswith("start") for one in self.members[:1])

    @property
    def is_duplicate(self) -> bool:
        """Whether it strikes out whole entries that were filed twice."""
        return any(member.get("is_duplicate") for member in self.members)

    @property
    def is_late(self) -> bool:
        """Whether accepting it today would change what has been in force."""
        today = timezone.localdate()
        return self.day <= today or (self.on or today) < today

    @property
    def is_undoable(self) -> bool:
        return not self.is_final and min(self.day, self.on or self.day) > timezone.localdate()

    @classmethod
    def shared_with(cls, departments: Iterable[int]) -> Q:
        """What was accepted is open to all staff, as its entries are."""
        return Q(status=ActivityStatus.REGISTERED)


def plan_changes() -> models.QuerySet[AbstractPlanChange]:
    """Return all requests."""
    return AbstractPlanChange.table._default_manager.all()
