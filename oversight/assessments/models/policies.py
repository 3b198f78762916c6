"""評価の方針: what the ward asks of itself above the law, a row for each period (domain §4)."""

from django.db import models
from django.db.models import Q

from incidents.models.duties import Policy

LEAST_HEARING = 30  # days; 指針第5の3


class AssessmentPolicy(Policy):
    """特定個人情報保護評価の方針: never less than the law."""

    raises_priority = models.BooleanField("重点項目評価の事務も、全項目評価を行う", default=False)
    reviews_priority = models.BooleanField("重点項目評価も、第三者点検を受ける", default=False)
    hearing_days = models.PositiveSmallIntegerField("意見聴取の日数", default=LEAST_HEARING)
    review_body = models.CharField("第三者点検の機関", max_length=100, blank=True)

    class Meta(Policy.Meta):
        verbose_name = "特定個人情報保護評価の方針"
        verbose_name_plural = "特定個人情報保護評価の方針"
        constraints = [
            *Policy.Meta.constraints,
            models.CheckConstraint(
                name="assessmentpolicy_hears_long_enough",
                condition=Q(hearing_days__gte=LEAST_HEARING),
                violation_error_message=f"意見聴取は、{LEAST_HEARING}日以上にしてください。",
            ),
        ]
