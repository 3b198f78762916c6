"""Models for the audit rotation (中期監査計画): a multi-year plan in which every section (課) is audited once."""

from typing import Self

from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.db.models import Q
from django.urls import reverse

from nerima_core.common import fiscal_year
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.organization.models import Department

MOST_YEARS = 10


class RotationQuerySet(TrackedQuerySet):
    def overlapping(self, first_year: int, last_year: int) -> Self:
        """Filter to the uncancelled plans that cover any fiscal year from `first_year` to `last_year`, inclusive."""
        ends = models.F("first_year") + models.F("years")
        return self.alias(ends=ends).filter(is_cancelled=False, first_year__lte=last_year, ends__gt=first_year)


class AuditRotation(TrackedModel):
    """A multi-year plan for auditing the sections in turn (中期監査計画).

    Uncancelled plans never share a fiscal year.
    """

    first_year = models.PositiveSmallIntegerField("開始年度")
    years = models.PositiveSmallIntegerField(
        "一巡する年数", validators=[MinValueValidator(1), MaxValueValidator(MOST_YEARS)]
    )
    is_cancelled = models.BooleanField("取消し", default=False)

    objects = RotationQuerySet.as_manager()  # type: ignore[misc]

    class Meta:
        verbose_name = "中期監査計画"
        verbose_name_plural = "中期監査計画"
        constraints = [
            models.UniqueConstraint(
                name="auditrotation_one_a_start",
                fields=["first_year"],
                condition=Q(is_cancelled=False),
                violation_error_message="この年度から始まる中期監査計画は、作成済みです。",
            )
        ]

    def __str__(self) -> str:
        return f"中期監査計画（{fiscal_year.label(self.first_year)}〜{fiscal_year.label(self.span[-1])}）"

    def get_absolute_url(self) -> str:
        """Return the URL of the list of sections under this plan."""
        return f"{reverse('rotation_list')}?plan={self.pk}"

    @property
    def span(self) -> range:
        """The fiscal years that the plan covers."""
        return range(self.first_year, self.first_year + self.years)


class AuditTurn(CountedSaves, TrackedModel):
    """The fiscal year in which a rotation plan has one section audited (監査の割当て).

    The section's successors inherit the turn until they are given their own.
    """

    rotation = models.ForeignKey(AuditRotation, models.PROTECT, related_name="turns", verbose_name="中期監査計画")
    department = models.ForeignKey(Department, models.PROTECT, related_name="+", verbose_name="監査対象")
    # Null means that the office has excluded the section from this plan.
    fiscal_year = models.PositiveSmallIntegerField("割当年度", null=True, blank=True)
    lock = models.PositiveIntegerField("保存回数", default=0)

    class Meta:
        verbose_name = "監査の割当て"
        verbose_name_plural = "監査の割当て"
        constraints = [models.UniqueConstraint(name="auditturn_once", fields=["rotation", "department"])]

    def __str__(self) -> str:
        return f"{self.department.name}の監査の割当て"
