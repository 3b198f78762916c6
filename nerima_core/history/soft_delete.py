"""QuerySets for tables whose rows are soft-deleted with `is_removed`; the reason is in the audit trail."""

from typing import Self

from nerima_core.history.models import TrackedQuerySet


class SoftDeleteQuerySet(TrackedQuerySet):
    """A QuerySet for rows that can be soft-deleted, such as a case's notes or a training course."""

    def standing(self) -> Self:
        """Exclude soft-deleted rows."""
        return self.filter(is_removed=False)


class InUseQuerySet(TrackedQuerySet):
    """A QuerySet for the lines of an editable list that can be soft-deleted."""

    def in_use(self) -> Self:
        """Exclude soft-deleted rows."""
        return self.filter(is_removed=False)
