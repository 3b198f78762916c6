"""要求の計数: what the processes of the server count together, by the pages' names, never by address or person.

gunicorn's configuration names the folder that they share (PROMETHEUS_MULTIPROC_DIR); a single process does without.
"""

import os
import sys
from collections.abc import Iterator

from django.core.signals import got_request_exception
from django.db import DatabaseError
from django.dispatch import receiver
from prometheus_client import CollectorRegistry, Counter, Histogram, generate_latest
from prometheus_client.core import GaugeMetricFamily
from prometheus_client.metrics_core import Metric
from prometheus_client.multiprocess import MultiProcessCollector
from prometheus_client.registry import Collector

from nerima_privacy.operations.health import figures

BOUNDS = (0.05, 0.1, 0.25, 0.5, 1, 2.5, 10)  # seconds; most pages take a tenth, a packet of sheets several
REQUESTS = Counter("ward_requests", "Answers, by page and status", ["page", "status"], registry=None)
SECONDS = Histogram("ward_request_seconds", "How long a page took", ["page"], buckets=BOUNDS, registry=None)
DATABASE_ERRORS = Counter("ward_database_errors", "Pages that an error of the database ended", registry=None)


def count(page: str, status: int, seconds: float) -> None:
    """One request that was answered."""
    REQUESTS.labels(page, status).inc()
    SECONDS.labels(page).observe(seconds)


@receiver(got_request_exception)
def _count_error(**kwargs: object) -> None:
    if isinstance(sys.exception(), DatabaseError):
        DATABASE_ERRORS.inc()


def exposition() -> bytes:
    """Everything that is counted, and the figures of this moment, as Prometheus reads them."""
    registry = CollectorRegistry()
    if "PROMETHEUS_MULTIPROC_DIR" in os.environ:
        MultiProcessCollector(registry)
    else:
        for metric in (REQUESTS, SECONDS, DATABASE_ERRORS):
            registry.register(metric)
    registry.register(_Standing())
    return generate_latest(registry)


class _Standing(Collector):
    """The figures that are read when somebody asks."""

    def collect(self) -> Iterator[Metric]:
        now = figures.read()
        jobs = GaugeMetricFamily("ward_jobs", "Background work that is not done", labels=["state"])
        for state, number in now.jobs.items():
            jobs.add_metric([state.value], number)
        yield jobs
        # 0 before the first: an alarm on the age of a figure that is absent would never ring.
        backup = now.backup.timestamp() if now.backup else 0
        yield GaugeMetricFamily("ward_last_backup_timestamp_seconds", "When the last backup was made", backup)
        check = now.check.ended_at.timestamp() if now.check else 0
        yield GaugeMetricFamily("ward_last_trail_check_timestamp_seconds", "When the trail was last verified", check)
        if now.check:
            yield GaugeMetricFamily("ward_trail_faults", "What that found", now.check.fault_count)
