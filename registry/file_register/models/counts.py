"""本人の数: how many persons a file held on a day."""

from datetime import date
from typing import Self

from django.db import models
from django.db.models import F, Q
from django.db.models.functions import Coalesce

from nerima_core.history.models import TrackedModel, TrackedQuerySet
from registry.file_register.models.files import PersonalFile, PersonalFileVersion


class FileCountQuerySet(TrackedQuerySet):
    """Reads of the counts."""

    def dated(self) -> Self:
        """Return those that have a `day`, newest first. A change's count has the change's, once that is registered."""
        rows = self.annotate(day=Coalesce("counted_on", "version__valid_from"))
        return rows.filter(day__isnull=False).order_by("-day", "-pk")

    def as_of(self, day: date) -> Self:
        """基準日: what had been counted by `day`, newest first."""
        return self.dated().filter(day__lte=day)


class FileCount(TrackedModel):
    """本人の数: as typed (1,234人, 約1,200人, 不明) and the bounds of what it means; None where there is no bound."""

    SHOWN_AT_CREATION = ("counted_on", "text", "note")

    day: date  # dated

    file = models.ForeignKey(PersonalFile, models.PROTECT, related_name="counts", verbose_name="個人情報ファイル")
    counted_on = models.DateField("調査日", null=True, blank=True)
    # The change that holds this count. It has no day of its own, so it moves and lapses with the change.
    version = models.OneToOneField(
        PersonalFileVersion,
        models.PROTECT,
        null=True,
        blank=True,
        editable=False,
        related_name="filed_count",
        verbose_name="人数を届け出た変更",
    )
    text = models.CharField("本人の数", max_length=60)
    lowest = models.PositiveIntegerField("人数の下限", null=True, blank=True)
    highest = models.PositiveIntegerField("人数の上限", null=True, blank=True)
    note = models.CharField("算定方法・注記", max_length=200, blank=True)

    objects = FileCountQuerySet.as_manager()

    class Meta:
        verbose_name = "本人の数"
        verbose_name_plural = "本人の数"
        constraints = [
            models.UniqueConstraint(
                name="filecount_one_a_day",
                fields=["file", "counted_on"],
                violation_error_message="この日の人数は、既に入力されています。訂正してください。",
            ),
            models.CheckConstraint(
                name="filecount_has_day_or_change",
                condition=Q(counted_on__isnull=False) | Q(version__isnull=False),
                violation_error_message="調査日を入力してください。",
            ),
            models.CheckConstraint(
                name="filecount_bounds_in_order",
                condition=Q(lowest__isnull=True) | Q(highest__isnull=True) | Q(lowest__lte=F("highest")),
                violation_error_message="人数の範囲は、下限、上限の順に入力してください。",
            ),
        ]

    def __str__(self) -> str:
        return self.text
