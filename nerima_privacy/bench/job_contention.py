"""Measures how long a clerk's save and an email are delayed while a real worker runs a long job (`bench --jobs`)."""

import tempfile
import time
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from copy import copy
from datetime import timedelta
from functools import partial
from itertools import cycle
from pathlib import Path

from django.core.management import call_command
from django.db import transaction
from django.test import override_settings
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from disclosures.demo.demo_samples import Sample, write_people, write_samples
from disclosures.kinds import RequestKind
from disclosures.models import DisclosureRequest, Document, OutcomeKind, RequestStatus
from disclosures.models.requests import DISPOSAL_KIND
from disclosures.redaction.services.originals import attach_original
from nerima_core.files.redaction_engine import page_reader
from nerima_core.history.bulk import save_all_as
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import jobs
from nerima_core.notices.models import UNFINISHED, Job, JobState
from nerima_core.notices.tasks import send_text
from nerima_core.notices.workers.supervisor import Supervisor
from nerima_core.organization.models import Department, DepartmentKind, Role, User
from nerima_privacy.bench import redaction, redaction_engine, requests, rows, run, saves
from nerima_privacy.bench.timing import Line, line, milliseconds
from nerima_privacy.bench.visitors import Visitor
from registry.activities.entry_updates import queries
from registry.activities.entry_updates.services import start_job
from registry.disposal.services.deciding import confirm_disposal, part_of, seal_of
from registry.disposal.services.drawing_up import draw_up_disposal
from registry.disposal.services.jobs import start_disposal
from registry.file_register.kinds import PublicRegister
from registry.file_register.models import FilePolicy, PersonalFile, PersonalFileVersion, PublicEntry, PublishedState

REQUESTS_A_YEAR = 335
SCANNED_PAGES = 30
MAILS = 3
LONGEST_SAVE = 2_000  # milliseconds
LONGEST_MAIL = 60_000
BETWEEN_SAVES = 1  # seconds
NOTE = "測定用"


def lines(row_count: int, most_rounds: int) -> Iterator[Line]:
    """Yield benchmark lines for the delays during a disposal job, a bulk entry update and, if available, OCR.

    Uses twice `row_count` file entries, and a year's disclosure requests or `row_count` if that is fewer.
    """
    ward = rows.load(most_rounds)
    _add_expired_requests(min(row_count, REQUESTS_A_YEAR))
    _add_outdated_files(2 * row_count)
    with _worker():
        save = saves.save_cell(Visitor(ward.clerk), ward.draft)
        save()
        yield _save_line("文書の廃棄", _start_disposal(ward), save)
        yield _save_line("変更の一括反映", _start_update(ward), save)
        if page_reader.has_ocr():
            yield _mail_line(ward)


@contextmanager
def _worker() -> Iterator[None]:
    """Run `db_worker` for the duration of the block.

    It is forked, so it uses the benchmark's database. It sends no mail.
    """
    worker = Supervisor(partial(call_command, "db_worker", reload=False))
    with (
        tempfile.TemporaryDirectory(prefix="bench-") as folder,
        override_settings(
            ALLOWED_HOSTS=[run.HOST],
            MAILERS={"default": {"BACKEND": "django.core.mail.backends.locmem.EmailBackend"}},
            HISTORY_ANCHOR=Path(folder) / "anchor",
            WATCH_OPERATION=False,
        ),
    ):
        worker.start()
        try:
            yield
        finally:
            worker.stop()


def _save_line(name: str, job: Job, save: Callable[[], object]) -> Line:
    _await_start(job)
    times = [milliseconds(save)]
    while Job.objects.filter(pk=job.pk, state__in=UNFINISHED).exists():
        time.sleep(BETWEEN_SAVES)
        times.append(milliseconds(save))
    job.refresh_from_db()
    if job.state != JobState.DONE or job.failures:
        raise RuntimeError(f"{job.kind} did not succeed: {job.message} {job.failures}")
    title = f"{name}（{job.total:,}件）の間の保存：最長／{LONGEST_SAVE:,}ミリ秒"
    return line(title, [max(times)], [LONGEST_SAVE], target=1.0)


def _mail_line(ward: rows.BenchWard) -> Line:
    document = Document(case=DisclosureRequest.objects.filter(status=RequestStatus.OPEN).earliest("pk"))
    document.seal(title=NOTE)
    rows.written([document])
    scan = redaction_engine.burnt(redaction.document(SCANNED_PAGES), [])
    attach_original(document, name="scan.pdf", content=scan, actor=ward.office)
    job = Job.objects.latest("pk")
    _await_start(job)
    times = [milliseconds(_send_mail) for _ in range(MAILS)]
    jobs.cancel(job, actor=ward.office)  # raises if the OCR job has ended, as the times would then prove nothing
    return line(f"原本の読取りの間のメール：最長／{LONGEST_MAIL:,}ミリ秒", [max(times)], [LONGEST_MAIL], target=1.0)


def _send_mail() -> None:
    queued = send_text.enqueue("mihon@example.jp", NOTE, NOTE)
    _wait_until(DBTaskResult.objects.successful().filter(pk=queued.id).exists)


def _await_start(job: Job) -> None:
    _wait_until(Job.objects.filter(pk=job.pk).exclude(state=JobState.WAITING).exists)


def _wait_until(has_happened: Callable[[], bool], seconds: int = 900) -> None:
    deadline = time.monotonic() + seconds
    while not has_happened():
        if time.monotonic() > deadline:
            raise TimeoutError("the worker did not take its work")
        time.sleep(0.1)


@transaction.atomic
def _add_expired_requests(count: int) -> None:
    day = rows.FIRST_DAY
    people = write_people(count, NOTE)
    samples = [
        Sample(RequestKind.DISCLOSURE, who, True, day, OutcomeKind.ABSENT, day, requests.TEXTS) for who in people
    ]
    outcomes = write_samples(samples, NOTE)
    for outcome in outcomes:
        outcome.notified_on = day
        outcome.case.retention_years = 1
    save_all_as(outcomes, SYSTEM, action=rows.ACTION)
    save_all_as([outcome.case for outcome in outcomes], SYSTEM, action=rows.ACTION)


def _start_disposal(ward: rows.BenchWard) -> Job:
    today = timezone.localdate()
    disposal = draw_up_disposal(due_on=today, on=today, actor=ward.office)
    for item in list(disposal.items.unconfirmed().first_of_each_part()):
        confirm_disposal(item, seen=seal_of(part_of(item)), on=today, actor=ward.office)
    if not disposal.items.due().filter(kind=DISPOSAL_KIND).exists():
        raise RuntimeError("the bench's requests are not on the list")
    head = User.objects.get(assignments__role=Role.HEAD, assignments__department=disposal.department)
    return start_disposal(disposal, seen=seal_of(disposal.items.due()), on=today, actor=head)


@transaction.atomic
def _add_outdated_files(count: int) -> None:
    """Add `count` published personal data files for the benchmark, and make their published entries outdated.

    This is done by changing the office that takes requests (窓口), which each entry names.
    """
    today = timezone.localdate()
    since = today - timedelta(days=1)
    policy = FilePolicy.objects.as_of(today).first() or FilePolicy(publishes_small=False, basis=NOTE)
    policy.store_as(SYSTEM, action=rows.ACTION, request_office="移転前の窓口")
    model = PersonalFileVersion.objects.as_of(since).filter(valid_to=None).earliest("pk")
    sections = Department.objects.filter(kind=DepartmentKind.SECTION, valid_to=None)
    files = rows.written([PersonalFile(token=uuid.uuid4()) for _ in range(count)])
    versions = []
    for file, section in zip(files, cycle(sections)):
        version = copy(model)
        version.pk = None
        version.replaces = None
        version.file = file
        version.department = section
        version.name = f"{NOTE}{file.pk}"
        version.request_office = policy.request_office
        versions.append(version)
    entries = [
        PublicEntry(file=version.file, register=PublicRegister.ACT, version=version, published_on=since)
        for version in rows.written(versions)
    ]
    rows.written([PublishedState(entry=entry, version=entry.version, since=since) for entry in rows.written(entries)])
    policy.store_as(SYSTEM, action=rows.ACTION, request_office="移転後の窓口")


def _start_update(ward: rows.BenchWard) -> Job:
    today = timezone.localdate()
    waiting = queries.waiting(today)
    cause = next(cause for cause in waiting if cause.code == "counter")
    chosen = [entry.key for entry in waiting[cause] if entry.name.startswith(NOTE)]
    return start_job(NOTE, cause=cause.key, chosen=chosen, on=today.isoformat(), reason=NOTE, actor=ward.office)
