"""Reads from the audit trail what a providing department last answered to an out-of-purpose use (目的外利用)."""

from datetime import date
from typing import NamedTuple

from django.utils import timezone

from registry.records.models import Confirmation, OutOfPurposeUseVersion

_UNDO = "undo_provider_answer"


class ProviderAnswer(NamedTuple):
    """A consent or an objection. `use` is the record as it was then, with the answer and its note."""

    use: OutOfPurposeUseVersion
    day: date

    @property
    def condition(self) -> str:
        """The note that was given with a consent."""
        return self.use.confirmation_note if self.use.confirmation == Confirmation.CONFIRMED else ""


def last_answer(use: OutOfPurposeUseVersion) -> ProviderAnswer | None:
    """Return the present provider's last answer to this version or to the one that it changes, unless it was undone."""
    trail = OutOfPurposeUseVersion.history.filter(
        id__in=[use.pk, use.replaces_id or use.pk],
        providing_department=use.providing_department_id,
        action__in=["confirm_provision", "object_to_provision", _UNDO],
    )
    write = trail.order_by("-history_id").first()
    if write is None or write.action == _UNDO:
        return None
    return ProviderAnswer(write.instance, timezone.localdate(write.history_date))
