"""The layouts follow the municipality's facts; here because printing and organization do not know each other."""

from typing import Any

from django.utils import timezone

from history.writing import SYSTEM
from organization.models import Ward
from printing.layouts import reword_layouts


def follow_ward(sender: Any, rows: list[Ward], **kwargs: Any) -> None:
    """Receiver of `rows_written`.

    On the day of the set-up a change corrects the layouts. Later it starts new ones, so that earlier papers print as
    they did.
    """
    today, trail = timezone.localdate(), list(Ward.history.order_by("history_id"))
    is_set_up = timezone.localdate(trail[0].history_date) < today
    earlier = list(dict.fromkeys(entry.instance.facts for entry in trail))
    reword_layouts(SYSTEM, rows[0].facts, earlier, since=today if is_set_up else None)
