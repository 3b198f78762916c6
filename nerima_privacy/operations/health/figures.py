"""稼働の数字: what waits or went wrong in the background, and when the ward was last backed up and its trail proved."""

from dataclasses import dataclass
from datetime import datetime

from django.db.models import Count

from nerima_core.notices.models import SETTLED, Job, JobState
from nerima_privacy.operations.health import backups
from oversight.audits.models import TrailCheck


@dataclass(frozen=True)
class Figures:
    """稼働の数字 of one moment; `backup` and `check` are None before the first."""

    jobs: dict[JobState, int]
    backup: datetime | None
    check: TrailCheck | None


def read() -> Figures:
    """Two statements; three on PostgreSQL."""
    counted = dict(Job.objects.order_by().values_list("state").annotate(Count("pk")))
    return Figures(
        jobs={state: counted.get(state, 0) for state in JobState if state not in SETTLED},
        backup=backups.read().made_at,
        check=TrailCheck.objects.last(),
    )
