"""The table of the requests to change a plan (予定の変更), for all registers."""

from registry.filing.plan_changes.base_model import AbstractPlanChange


class PlanChange(AbstractPlanChange):
    """予定の変更: a request to move what is accepted for `day`, or to call its end off."""

    class Meta:
        verbose_name = "予定の変更"
        verbose_name_plural = "予定の変更"
