"""The table of the requests to change a plan (予定の変更), for all registers."""

from registry.filing.plan_changes.base_model import AbstractPlanChange


class PlanChange(AbstractPlanChange):
    """A request to reschedule what was accepted for `day`, or to cancel a planned end (予定の変更)."""

    class Meta:
        verbose_name = "予定の変更"
        verbose_name_plural = "予定の変更"
