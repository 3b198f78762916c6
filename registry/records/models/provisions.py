"""外部提供: personal information given to others outside the ward (domain §1.6)."""

from django.db import models

from nerima_core.common.validators import long_text
from nerima_core.history.models import TrackedModel
from nerima_core.history.versions import VersionQuerySet
from registry.records.models.grounds import ForeignBasis
from registry.records.models.parts import GROUND_CODES, WithGrounds, WithPartner, WithPeriod, period_constraints
from registry.records.models.record_versions import (
    RecordVersion,
    decided_has_day,
    decided_has_number,
    version_constraints,
)


class Provision(TrackedModel):
    """外部提供: what stays the same through every 変更."""

    token = models.UUIDField("送信票", unique=True, editable=False)

    class Meta:
        verbose_name = "外部提供"
        verbose_name_plural = "外部提供"

    def __str__(self) -> str:
        return f"外部提供{self.pk}"


class ProvisionVersion(WithPeriod, WithPartner, WithGrounds, RecordVersion):
    """外部提供記録票: no source shows the form; its fields mirror 第3号様式 (domain §1.6)."""

    IDENTITY = "provision"
    REGISTER = "provision"
    TRAIL_LABELS = {"period_from": "提供期間の初日", "period_to": "提供期間の末日"}
    CODE_LISTS = GROUND_CODES

    provision = models.ForeignKey(Provision, models.PROTECT, related_name="versions", verbose_name="外部提供")
    items = models.TextField("提供する個人情報の項目", blank=True, validators=[long_text])
    demanded_measures = models.TextField("提供先に求める保護措置", blank=True, validators=[long_text])
    foreign_country = models.CharField("提供先のある外国", max_length=100, blank=True)
    foreign_basis = models.CharField("外国への提供の要件", max_length=12, choices=ForeignBasis, blank=True)
    foreign_information = models.TextField("同意の前に本人に提供した情報", blank=True, validators=[long_text])

    objects = VersionQuerySet.as_manager()

    class Meta(RecordVersion.Meta):
        abstract = False
        verbose_name = "外部提供記録票"
        verbose_name_plural = "外部提供記録票"
        constraints = [
            *version_constraints("provision"),
            decided_has_number("provisionversion_decided_has_number", "consultation_number"),
            decided_has_day("provisionversion_decided_has_day", "council_date"),
            *period_constraints("provision"),
        ]
