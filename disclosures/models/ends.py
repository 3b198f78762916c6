"""期限の通知と消去の記録: which ends the office was told of, and what was destroyed after the retention period."""

from django.db import models
from django.db.models import Q

from disclosures.models.requests import AboutRequest, DisclosureRequest
from nerima_core.history.models import TrackedModel


class EndStep(models.TextChoices):
    """期限の通知の時期."""

    BEFORE = "before", "期限の前"
    OVER = "over", "期限の経過"


class EndReminder(AboutRequest, TrackedModel):
    """期限の通知: an earlier release told the office of one end of a request. No row is added any more."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="reminders", verbose_name="開示等請求")
    # A deadline that moves is another end, of which the office is told anew.
    ends_on = models.DateField("期限")
    step = models.CharField("時期", max_length=8, choices=EndStep)
    told_on = models.DateField("通知した日")

    class Meta:
        verbose_name = "期限の通知"
        verbose_name_plural = "期限の通知"
        ordering = ["told_on", "pk"]
        constraints = [
            models.UniqueConstraint(
                name="endreminder_once_a_step",
                fields=["case", "ends_on", "step"],
                violation_error_message="この期限は通知済みです。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.case.number}　{self.get_step_display()}"


class Erasure(AboutRequest, TrackedModel):
    """消去の記録: which texts became unreadable with the key of a request; who did it, its history says for ever."""

    case = models.OneToOneField(DisclosureRequest, models.PROTECT, related_name="erasure", verbose_name="開示等請求")
    texts = models.PositiveIntegerField("消去した項目の数")
    # A line for each kind of row, with its count; empty for erasures that were made before it was kept.
    items = models.CharField("消去した内容", max_length=1000, blank=True)
    remains = models.TextField("暗号化されずに残る内容", blank=True)
    digest = models.CharField("消去した暗号文の照合値（SHA-256）", max_length=64)

    class Meta:
        verbose_name = "消去の記録"
        verbose_name_plural = "消去の記録"
        constraints = [
            models.CheckConstraint(
                name="erasure_has_digest",
                condition=~Q(digest=""),
                violation_error_message="消去の記録には、照合値が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.case.number}の消去"
