"""The table of the requests to change a plan (予定の変更), for all registers."""

from registry.filing.plan_changes.base_model import AbstractPlanChange


class PlanChange(AbstractPlanChange):
    """A request to move or cancel a register entry's start, change or end that was accepted for `day` (予定の変更)."""

    class Meta:
        verbose_name = "予定の変更"
        verbose_name_plural = "予定の変更"
