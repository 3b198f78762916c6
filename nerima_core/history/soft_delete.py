"""Reads of tables whose rows are taken back with `is_removed`; the reason is in the audit trail."""

from typing import Self

from nerima_core.history.models import TrackedQuerySet


class SoftDeleteQuerySet(TrackedQuerySet):
    """For the rows of a case."""

    def standing(self) -> Self:
        """Those that were not taken back."""
        return self.filter(is_removed=False)


class InUseQuerySet(TrackedQuerySet):
    """For the lines of a list that is edited."""

    def in_use(self) -> Self:
        """Without those taken out."""
        return self.filter(is_removed=False)
