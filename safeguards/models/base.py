"""What the tables of this app share."""

from typing import Self

from django.db import models
from django.db.models import F, Q

from history.models import TrackedQuerySet


class StandingQuerySet(TrackedQuerySet):
    """Rows that can be cancelled; the reason is in the audit trail."""

    def standing(self) -> Self:
        """Those that were not."""
        return self.filter(is_removed=False)


def period_is_not_empty(model: str, message: str) -> models.CheckConstraint:
    """For a half-open `valid_from` and `valid_to`."""
    return models.CheckConstraint(
        name=f"{model}_period_is_not_empty",
        condition=Q(valid_from=None) | Q(valid_to=None) | Q(valid_to__gt=F("valid_from")),
        violation_error_message=message,
    )
