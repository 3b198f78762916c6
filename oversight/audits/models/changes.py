"""変更の索引 and the thresholds of what is unusual: what the auditor's desk rests on."""

import re

from django.apps import apps
from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import F, Q

from nerima_core.history.encrypted_texts import KeyedTextField
from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import PeriodQuerySet, period_is_not_empty
from oversight.audits.trail import registers

_PART = re.compile("[a-z_]+")
BY_PERSON = Q(actor__isnull=False)


class IndexedChange(models.Model):
    """変更の索引: one row for each link of the chain, in the words of a reader; all registers are searched at once.

    Derived from the trail (audits.trail.indexing) and no proof of anything: what is proved is read from the chain.
    """

    sequence = models.BigIntegerField("履歴の番号", primary_key=True)  # of the link
    written_at = models.DateTimeField("日時", db_index=True)
    register = models.CharField("台帳", max_length=80)  # records.linkageversion
    record = models.BigIntegerField("行の番号")
    subject = models.CharField("対象", max_length=200)
    actor = models.BigIntegerField("操作者の番号", null=True)
    actor_name = models.CharField("操作者", max_length=100)
    actor_department = models.CharField("操作者の所属", max_length=200, blank=True)
    deputy_note = models.CharField("代理", max_length=200, null=True)  # 「収納課長の代理」; null for all but a deputy
    action = models.CharField("操作", max_length=60)
    action_label = models.CharField("操作の名称", max_length=100)
    reason = KeyedTextField("理由", blank=True)
    fields = models.TextField("変更項目", blank=True)  # their labels, a line each
    changes = models.JSONField("変更の内容", default=list)  # [label, before, after]
    key = models.TextField("検索キー", blank=True)
    # Null for the system's rows, and until `audits.trail.grouping` has reached those of an earlier release.
    request_id = models.CharField("要求番号", max_length=32, null=True)
    operation = models.BigIntegerField("同じ操作の最初の履歴の番号", null=True)
    is_creation = models.BooleanField("最初の保存", null=True)

    class Meta:
        verbose_name = "変更の索引"
        verbose_name_plural = "変更の索引"
        indexes = [
            models.Index(name="indexedchange_record", fields=["register", "record", "sequence"]),
            models.Index(name="indexedchange_actor", fields=["actor", "sequence"]),
            models.Index(name="indexedchange_request", fields=["request_id"], condition=Q(request_id__isnull=False)),
            models.Index(name="indexedchange_operation", fields=["operation", "sequence"], condition=BY_PERSON),
            models.Index(name="indexedchange_by_person", fields=["written_at"], condition=BY_PERSON),
        ]

    def __str__(self) -> str:
        return f"{self.action_label}　{self.subject}"

    @property
    def actor_label(self) -> str:
        """The actor's name, and whom a deputy stood in for."""
        return f"{self.actor_name}（{self.deputy_note}）" if self.deputy_note else self.actor_name

    @property
    def subject_label(self) -> str:
        """`subject`, unless that is a code: of a part of a paper, or of the model of a deleted row."""
        if self.subject != self.register and not _PART.fullmatch(self.subject):
            return self.subject
        is_known = self.register in registers.tracked_models()
        return registers.filter_label(self.register) if is_known else registers.RETIRED

    @property
    def register_name(self) -> str:
        """業務登録, 案件; the name of the table for a register that is no more."""
        try:
            return str(apps.get_model(self.register)._meta.verbose_name)
        except LookupError, ValueError:
            return self.register


class WatchPolicy(TrackedModel):
    """要確認操作の基準: from which hour work is night work, and how many changes at once are many."""

    night_from = models.PositiveSmallIntegerField("夜間の開始（時）", validators=[MaxValueValidator(23)])
    night_to = models.PositiveSmallIntegerField("夜間の終了（時）", validators=[MaxValueValidator(23)])
    mass_count = models.PositiveIntegerField(
        "大量の変更の件数",
        validators=[MinValueValidator(2)],
        help_text="1人が1時間に同じ操作でこの件数以上を変更した場合に表示します。",
    )
    valid_from = models.DateField("適用開始日", null=True, blank=True, help_text="空欄の場合は、開始日を限定しません。")
    valid_to = models.DateField("適用終了日の翌日", null=True, blank=True)  # first day no longer in force
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    objects = PeriodQuerySet.as_manager()

    class Meta:
        verbose_name = "要確認操作の基準"
        verbose_name_plural = "要確認操作の基準"
        ordering = [F("valid_from").asc(nulls_first=True), "pk"]
        constraints = [period_is_not_empty("watchpolicy")]

    def __str__(self) -> str:
        return f"夜間は{self.night_from}時から{self.night_to}時まで、大量の変更は{self.mass_count:,}件から"

    def clean(self) -> None:
        """One for each day (ValidationError)."""
        if WatchPolicy.objects.overlapping(self).exists():
            raise ValidationError({"valid_from": "適用する期間が、他の基準と重複しています。"})

    def is_night(self, hour: int) -> bool:
        """Whether the hour that begins at `hour` lies in the night, which may go over midnight."""
        if self.night_from <= self.night_to:
            return self.night_from <= hour < self.night_to
        return hour >= self.night_from or hour < self.night_to
