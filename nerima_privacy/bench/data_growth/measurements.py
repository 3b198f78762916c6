"""The measurements that run inside a benchmark installation's process.

Times are CPU times, which other load on the machine hardly affects.
"""

import time
from collections.abc import Callable
from functools import cache, partial
from pathlib import Path
from typing import NamedTuple

from django.core.management import call_command
from django.db import connection
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from disclosures.cases.services.erasing import erase_request
from disclosures.models import DisclosureRequest
from disclosures.requesters.services import trail_texts
from nerima_core.common import fiscal_year
from nerima_core.history.links import Link
from nerima_core.history.result_cache import ResultCache
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import nightly
from nerima_core.notices.tasks import run_chore
from nerima_core.organization.models import User
from nerima_core.web.tasks import reminders
from nerima_privacy.bench.data_growth import cases, pages, past_years
from nerima_privacy.bench.visitors import UnexpectedAnswer, Visitor, of_django
from nerima_privacy.home.demo.loading import load_samples
from oversight.audits.services.trail_checks import check_trail
from registry.records.demo.demo import load_ward


class Cost(NamedTuple):
    milliseconds: float
    queries: int


def load_demo() -> past_years.Originals:
    """Fill an empty database with the demo data, and return the recorded cases from which past years will be copied."""
    call_command("migrate", verbosity=0)
    load_ward("nerima")
    originals = past_years.record_originals()
    load_samples("nerima", timezone.localdate())
    return originals


def cost_of(work: Callable[[], object]) -> Cost:
    queries = 0

    def count(execute: Callable[..., object], *arguments: object) -> object:
        nonlocal queries
        queries += 1
        return execute(*arguments)

    begun = _cpu_seconds()
    with connection.execute_wrapper(count):
        work()
    return Cost((_cpu_seconds() - begun) * 1000, queries)


def _cpu_seconds() -> float:
    """Return this process's CPU time in seconds, plus the PostgreSQL backend's if it is connected by a Unix socket."""
    seconds = time.process_time()
    if connection.vendor == "postgresql":
        connection.ensure_connection()
        server = connection.connection.info
        statistics = Path(f"/proc/{server.backend_pid}/schedstat")
        if server.host.startswith("/") and statistics.exists():
            seconds += int(statistics.read_text().split()[0]) / 1e9
    return seconds


@cache
def _visitor(username: str) -> Visitor:
    return Visitor(User.objects.get(username=username))


def open_page(visit: pages.Visit) -> Cost:
    if visit.before:
        visit.before()
    return cost_of(_visitor(visit.username).getter(visit.url))


def open_plain_admin() -> Cost:
    visitor = of_django(User.objects.get(username=pages.OFFICE))
    return cost_of(visitor.getter(reverse("plain:records_proposal_changelist")))


def verify() -> Cost:
    def check() -> None:
        if faults := check_trail(in_full=True, actor=SYSTEM, begun_at=timezone.now()).found:
            raise UnexpectedAnswer(f"the trail has faults: {faults}")

    return cost_of(check)


def run_night() -> Cost:
    ResultCache.forget_all()
    cost = cost_of(partial(nightly.run, timezone.now()))
    if failed := DBTaskResult.objects.filter(task_path=run_chore.module_path).first():
        raise UnexpectedAnswer(f"a chore has failed: {failed.args_kwargs}")
    return cost


def send_reminders() -> Cost:
    ResultCache.forget_all()
    return cost_of(partial(reminders.send_all, timezone.localdate()))


def read_trail() -> Cost:
    return cost_of(trail_texts.read_ahead)


def erase() -> Cost:
    case = DisclosureRequest.objects.filter(serial__gte=past_years.FIRST_SERIAL, erased_on=None).earliest("pk")
    day = fiscal_year.first_day(case.fiscal_year + cases.KEPT_YEARS + 1)
    return cost_of(partial(erase_request, case, on=day, actor=SYSTEM))


def count_links() -> int:
    return Link.objects.count()


def database_megabytes() -> float:
    statement = "SELECT page_count * page_size FROM pragma_page_count(), pragma_page_size()"
    if connection.vendor == "postgresql":
        statement = "SELECT pg_database_size(current_database())"
    with connection.cursor() as cursor:
        cursor.execute(statement)
        return int(cursor.fetchone()[0]) / 1e6
