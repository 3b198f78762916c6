"""The model for the transfer of an activity to another section (業務の移管)."""

from datetime import date, datetime
from typing import Self

from django.db import models

from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.organization.models import Department
from registry.activities.models.activities import Activity, ActivityVersion


class ActivityTransferQuerySet(TrackedQuerySet):
    def standing(self) -> Self:
        """Exclude the transfers that were undone."""
        return self.filter(is_undone=False)

    def completed(self) -> Self:
        """Return the transfers that were carried out and not undone."""
        return self.standing().exclude(completed_on=None)

    def due(self, day: date) -> Self:
        """Return the transfers that are dated `day` or earlier and neither completed nor undone.

        A transfer is left out if its activity was abolished by the transfer's date.
        """
        gone = ActivityVersion.objects.filter(
            activity=models.OuterRef("activity"), abolished_on__lte=models.OuterRef("on")
        )
        return self.standing().filter(~models.Exists(gone), completed_on=None, on__lte=day)


class ActivityTransfer(TrackedModel):
    """The transfer (移管) of an activity to another section on a given date. See `registry.activities.transfers`."""

    activity = models.ForeignKey(Activity, models.PROTECT, related_name="transfers", verbose_name="業務")
    source = models.ForeignKey(Department, models.PROTECT, related_name="+", verbose_name="移管元の課")
    target = models.ForeignKey(Department, models.PROTECT, related_name="+", verbose_name="移管先の課")
    on = models.DateField("移管日")
    reason = models.TextField("移管の理由", blank=True)
    former_responsible = models.CharField("移管前の個人情報保護管理責任者", max_length=100, blank=True)
    # The date on which the activity's dependent rows were moved, and the log that an undo needs to move them back.
    completed_on = models.DateField("実施日", null=True, blank=True)
    undo_log = models.JSONField("取消しのための控え", default=dict, blank=True, editable=False)
    is_undone = models.BooleanField("取消し", default=False)

    objects = ActivityTransferQuerySet.as_manager()  # type: ignore[misc]

    class Meta:
        verbose_name = "業務の移管"
        verbose_name_plural = "業務の移管"
        ordering = ["on", "pk"]

    def __str__(self) -> str:
        return f"{self.source.name}から{self.target.name}への移管"

    @property
    def entered_at(self) -> datetime:
        """The time when the transfer was first saved, which precedes every write that it caused."""
        moment: datetime = self.history.earliest("history_id").history_date
        return moment
