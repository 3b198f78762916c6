"""外部委託: work on personal information done by others for the ward (条例第13条、規則第6条; domain §1.8)."""

from django.db import models

from nerima_core.common.fields import PartialDateField
from nerima_core.common.row_fields import RowsField
from nerima_core.common.validators import long_text
from nerima_core.history.models import TrackedModel
from nerima_core.history.versions import VersionQuerySet
from registry.records.models.parts import SUBCONTRACTS, WithPartner, WithPeriod, WithSystem, period_constraints
from registry.records.models.record_versions import (
    RecordVersion,
    decided_has_day,
    decided_has_number,
    version_constraints,
)


class Outsourcing(TrackedModel):
    """外部委託: what stays the same through every 変更; its number is that of the business (domain §1.3)."""

    token = models.UUIDField("送信票", unique=True, editable=False)

    class Meta:
        verbose_name = "外部委託"
        verbose_name_plural = "外部委託"

    def __str__(self) -> str:
        versions = self.versions.order_by("-valid_from", "-pk")
        subject = versions.values_list("subject", flat=True).first()  # a whole version is a very wide row
        return subject or str(versions.first() or f"外部委託{self.pk}")


class Renewal(models.TextChoices):
    """契約の更新."""

    NONE = "none", "更新しない"
    YEARLY = "yearly", "年度ごとに契約する"
    AUTOMATIC = "automatic", "自動更新"


class Arrangement(models.TextChoices):
    CONTRACT = "contract", "業務委託"
    DESIGNATION = "designation", "指定管理"


class CorrectedNamesField(models.JSONField):
    """The names that corrections have replaced, each with whether it meant the same company."""

    def in_words(self, names: dict[str, bool]) -> str:
        """For the audit trail."""
        words = {True: "同じ事業者", False: "別の事業者"}
        return "\n".join(f"{name}（{words[is_same]}）" for name, is_same in names.items())


class OutsourcingVersion(WithPeriod, WithPartner, WithSystem, RecordVersion):
    """外部委託記録票. Its fields are those of the ward's papers on outsourcing (domain §1.8, §6.4)."""

    IDENTITY = "outsourcing"
    REGISTER = "outsourcing"
    TRAIL_LABELS = {"period_from": "委託期間の初日", "period_to": "委託期間の末日"}

    outsourcing = models.ForeignKey(Outsourcing, models.PROTECT, related_name="versions", verbose_name="外部委託")
    subject = models.CharField("件名", max_length=200, blank=True)
    arrangement = models.CharField("委託・指定管理の別", max_length=12, choices=Arrangement, blank=True, default="")
    work = models.TextField("委託内容", blank=True, validators=[long_text])
    items = models.TextField("取り扱う個人情報", blank=True, validators=[long_text])
    media = models.CharField("記録媒体", max_length=200, blank=True)
    protection = models.TextField("個人情報の保護", blank=True, validators=[long_text])
    subcontracts = RowsField("再委託", SUBCONTRACTS)
    contract_number = models.CharField("契約番号", max_length=100, blank=True)
    contract_from = PartialDateField("契約期間の初日", blank=True)
    contract_to = PartialDateField("契約期間の末日", blank=True)
    contract_renewal = models.CharField("契約の更新", max_length=12, choices=Renewal, blank=True)
    contract_method = models.CharField("契約方法", max_length=100, blank=True)
    clauses_signed_on = PartialDateField("特記事項の締結日", blank=True)
    return_certificate_on = PartialDateField("返還・廃棄の証明書の日付", blank=True)
    # Written up to 1.0.0, and read by the upgrade alone.
    corrected_names = CorrectedNamesField("訂正前の委託先の名称", default=dict, blank=True)
    # Of a migrated record: the last visit in the former register. Later ones are supervision entries.
    last_inspected_on = models.DateField("前回の実地検査日", null=True, blank=True)

    objects = VersionQuerySet.as_manager()

    class Meta(RecordVersion.Meta):
        abstract = False
        verbose_name = "外部委託記録票"
        verbose_name_plural = "外部委託記録票"
        constraints = [
            *version_constraints("outsourcing"),
            decided_has_number("outsourcingversion_decided_has_number", "consultation_number"),
            decided_has_day("outsourcingversion_decided_has_day", "council_date"),
            *period_constraints("outsourcing"),
        ]
