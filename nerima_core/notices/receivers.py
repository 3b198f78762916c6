"""Signal receivers that do the work of the worker's background tasks. An exception here fails the task."""

from django.dispatch import receiver
from django.utils import timezone

from nerima_core.common.shutdown import stoppable
from nerima_core.notices import hourly, housekeeping, jobs, nightly, periodic_jobs
from nerima_core.notices.models import Job
from nerima_core.notices.signals import chore_due, hour_due, job_due, night_due


@receiver(job_due)
def do_job(job_pk: int, **kwargs: object) -> None:
    """Run the background job, then the daily housekeeping if it is still due.

    Housekeeping is skipped after an interactive job, so that no print has to wait for it.
    """
    jobs.run(job_pk)
    if not jobs.is_interactive(Job.objects.get(pk=job_pk)):
        housekeeping.tidy_daily(timezone.now())


@receiver(night_due)
def do_night(**kwargs: object) -> None:
    """Run the nightly work."""
    with stoppable():
        nightly.run(timezone.now())


@receiver(hour_due)
def do_hour(is_start: bool = False, **kwargs: object) -> None:
    """Run the hourly jobs or, with `is_start`, only those registered for the worker's start."""
    if is_start:
        hourly.run_at_start(timezone.now())
    else:
        hourly.run(timezone.now())


@receiver(chore_due)
def retry_periodic_job(name: str, **kwargs: object) -> None:
    """Retry the named periodic job."""
    with stoppable():
        periodic_jobs.repeat(name, timezone.now())
