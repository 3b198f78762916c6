"""The model for corrections of published minutes (会議要録の訂正)."""

from django.db import models
from django.db.models import Q

from councils.models.minutes import Minutes
from nerima_core.common.validators import reason_text
from nerima_core.history.models import TrackedModel


class CorrectionStatus(models.TextChoices):
    """The status of a correction of published minutes."""

    OPEN = "open", "訂正中"
    OFFLINE = "offline", "公開停止中"
    PUBLISHED = "published", "訂正済"
    ABANDONED = "abandoned", "取りやめ"


PENDING = [CorrectionStatus.OPEN, CorrectionStatus.OFFLINE]


class MinutesCorrection(TrackedModel):
    """A correction of published minutes.

    The Minutes row itself serves as the draft. While the correction is open, the public sees the snapshot in `before`.
    """

    minutes = models.ForeignKey(Minutes, models.PROTECT, related_name="corrections", verbose_name="会議要録")
    status = models.CharField("状態", max_length=12, choices=CorrectionStatus, default=CorrectionStatus.OPEN)
    reason = models.TextField("理由（非公開）", validators=[reason_text])
    before = models.JSONField("訂正前の内容", editable=False)  # councils.minutes.editions.snapshot
    corrected_on = models.DateField("訂正日", null=True, blank=True)
    note = models.TextField("訂正の説明", blank=True, validators=[reason_text])

    class Meta:
        verbose_name = "会議要録の訂正"
        verbose_name_plural = "会議要録の訂正"
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                name="minutescorrection_one_pending",
                fields=["minutes"],
                condition=Q(status__in=["open", "offline"]),
                violation_error_message="この会議要録は、既に訂正中です。",
            ),
            models.CheckConstraint(
                name="minutescorrection_published_has_day",
                condition=~Q(status="published") | Q(corrected_on__isnull=False),
                violation_error_message="公開した訂正には、訂正日が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.minutes}の訂正"

    def get_absolute_url(self) -> str:
        """Return the URL of the minutes that this correction belongs to."""
        return self.minutes.get_absolute_url()
