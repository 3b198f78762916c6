"""What the worker does for the tasks `run_job` and `run_nightly`. An exception here fails the task."""

from django.dispatch import receiver
from django.utils import timezone

from notices import housekeeping, jobs, nightly
from notices.signals import job_due, night_due


@receiver(job_due)
def do_job(job_pk: int, **kwargs: object) -> None:
    """Run the job, then the day's housekeeping if it is still to do."""
    jobs.run(job_pk)
    housekeeping.tidy_daily(timezone.now())


@receiver(night_due)
def do_night(**kwargs: object) -> None:
    """Run the nightly work."""
    nightly.run(timezone.now())
