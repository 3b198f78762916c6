"""Examines, once, the uploads that were sent out before the check for hidden content existed. Each may be a leak.

It examines the uploads themselves, because the packets that were made from them have lost their black boxes.
The same periodic job renews the outdated results of an earlier release (`inspection_results.py`).
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import asdict
from datetime import datetime

from django.db import transaction
from django.db.models import QuerySet
from django.tasks import task

from nerima_core.common.shutdown import stoppable
from nerima_core.files.errors import ContentChanged, Discarded
from nerima_core.files.gate.inspection_results import outdated_files
from nerima_core.files.gate.sent_uploads import SOURCES, Exposure, SentUpload, all_sent
from nerima_core.files.gate.services import BACKGROUND_PRIORITY, WORKER_SECONDS, inspect_file
from nerima_core.files.models import ExposureReview, StoredFile
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.organization import rules

_GONE = "元のファイルが廃棄されたか失われているため、検査できません。"


def register(source: Callable[[], Iterable[SentUpload]]) -> None:
    """Register a function that lists the uploads that an app has distributed or published. Call it at start-up."""
    SOURCES.append(source)


def _is_listed() -> bool:
    return ExposureReview.objects.filter(pk=ExposureReview.BEFORE_THE_GATE).exists()


def queue_review(now: datetime) -> None:
    """Queue the inspection of files with outdated results and, until it is done, the review of uploads already sent
    out.

    Each file is its own task, so that other work need not wait for all of them.
    """
    for stored in outdated_files():
        inspect_sent.enqueue(stored.pk)
    if _is_listed():
        return
    keys = sorted({sent.stored.pk for sent in all_sent()})
    for key in keys:
        inspect_sent.enqueue(key)
    if keys:
        list_exposures.enqueue()


@task(priority=BACKGROUND_PRIORITY - 1)
def inspect_sent(file_pk: int) -> None:
    """Inspect one file for hidden content in the worker.

    A discarded or damaged file is ignored here; the one-time review (`list_exposures`) lists it if it was sent out.
    """
    with suppress(Discarded, ContentChanged), stoppable():
        inspect_file(StoredFile.objects.get(pk=file_pk), seconds=WORKER_SECONDS)


@task(priority=BACKGROUND_PRIORITY - 2)
def list_exposures() -> None:
    """Create the one-time review of uploads that were sent out with hidden content, unless it exists.

    If it lists anything, it becomes a task for the privacy office.
    """
    if _is_listed():
        return
    with stoppable():
        found = list(_exposures())
    listed = {line["file"] for review in ExposureReview.objects.all() for line in review.exposures}
    exposures = [asdict(exposure) for exposure in found if exposure.file not in listed]
    review = ExposureReview(pk=ExposureReview.BEFORE_THE_GATE, exposures=exposures, is_open=bool(exposures))
    review.store_as(SYSTEM, action="inspect_file")


def _exposures() -> Iterator[Exposure]:
    for sent in all_sent():
        findings = _findings_that_left(sent)
        if findings:
            yield sent.exposure(findings)


def _findings_that_left(sent: SentUpload) -> list[str]:
    try:
        inspection = inspect_file(sent.stored, seconds=WORKER_SECONDS)
    except Discarded, ContentChanged:
        return [_GONE]
    return sent.exposed_findings(inspection)


def reviews() -> QuerySet[ExposureReview]:
    """Return the non-empty reviews of files sent out with hidden content, open ones first. The first is current."""
    return ExposureReview.objects.exclude(exposures=[]).order_by("-is_open", "-pk")


@transaction.atomic
def conclude_review(*, conclusion: str, actor: Actor) -> ExposureReview:
    """Record the privacy office's conclusion on the files sent out with hidden content, and close that review."""
    rules.require_action(actor, "review_exposures")
    review = reviews().select_for_update().first()
    if review is None:
        raise DomainError("確認が必要なファイルはありません。")
    return review.store_as(actor, action="review_exposures", conclusion=conclusion, is_open=False)
