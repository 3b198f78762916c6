"""期間の終わり: when a department is asked whether its business goes on, and what it answered."""

from datetime import timedelta

from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import Exists, OuterRef, Q
from django.db.models.expressions import Combinable

from nerima_core.common.validators import reason_text
from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import PeriodQuerySet, period_is_not_empty
from registry.activities.models import ActivityVersion
from registry.records.models.about import COLUMNS, AboutRecord, exactly_one

MOST_DAYS = 366


class ReminderDay(TrackedModel):
    """継続の確認の時期: how many days before the end a department is asked; the ward's choice, for a period."""

    days = models.PositiveSmallIntegerField(
        "満了の何日前", validators=[MinValueValidator(1), MaxValueValidator(MOST_DAYS)], help_text="例：90"
    )
    valid_from = models.DateField("適用開始日", null=True, blank=True, help_text="空欄の場合は、開始日を限定しません。")
    valid_to = models.DateField("適用終了日の翌日", null=True, blank=True)

    objects = PeriodQuerySet.as_manager()

    class Meta:
        verbose_name = "継続の確認の時期"
        verbose_name_plural = "継続の確認の時期"
        ordering = ["-days", "pk"]
        constraints = [
            period_is_not_empty("reminderday"),
            models.CheckConstraint(
                name="reminderday_within_a_year",
                condition=Q(days__gte=1, days__lte=MOST_DAYS),
                violation_error_message=f"1から{MOST_DAYS}までの日数にしてください。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.days}日前"


class EndingAnswer(models.TextChoices):
    """事業は継続しますか. Going on is no answer to be kept: it is a 変更 that somebody begins."""

    NONE = "", "未回答"
    ENDS = "ends", "終了する"


class PeriodEnd(AboutRecord, TrackedModel):
    """期間満了の確認: of one record and one end, what the department was told of, and its answer."""

    # As on the record: the first day no longer in force. Another end is another question.
    until = models.DateField("失効日")
    told = models.JSONField("通知した時期", default=list, blank=True)  # days before the end; of earlier releases
    answer = models.CharField("回答", max_length=8, choices=EndingAnswer, default=EndingAnswer.NONE, blank=True)
    note = models.TextField("回答の説明", blank=True, validators=[reason_text])

    class Meta:
        verbose_name = "期間満了の確認"
        verbose_name_plural = "期間満了の確認"
        constraints = [
            models.CheckConstraint(name="periodend_of_one_record", condition=exactly_one()),
            *(
                models.UniqueConstraint(name=f"periodend_one_an_end_{number}", fields=[column, "until"])
                for number, column in enumerate(COLUMNS)
            ),
        ]

    def __str__(self) -> str:
        return f"{self.record}（{self.until - timedelta(days=1)}まで）"


def activity_abolished_by(day: Combinable) -> Exists:
    """Return a filter for the records whose activity is abolished from `day` or earlier, so that they cannot go on."""
    return Exists(ActivityVersion.objects.filter(activity=OuterRef("activity"), abolished_on__lte=day))
