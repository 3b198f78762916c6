"""Looks once at the uploads that went out before there was a gate, because each may be a leak.

It examines the uploads themselves: the packets that were made from them have lost their black boxes.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import asdict, dataclass
from datetime import datetime

from django.db import transaction
from django.utils import timezone
from django_tasks import task

from common.wareki import format_date
from files.errors import ContentChanged, Discarded
from files.gate.findings import Concealment
from files.gate.services import BACKGROUND_PRIORITY, WORKER_SECONDS, inspect_file
from files.models import ExposureReview, StoredFile
from history.errors import DomainError
from history.writing import SYSTEM, Actor
from organization import rules

_GONE = "元のファイルが廃棄されたか失われているため、検査できません。"


@dataclass(frozen=True)
class SentUpload:
    """An upload went out at `at`, in what `title` and `url` name: byte for byte if `is_whole`, else as pages."""

    stored: StoredFile
    title: str
    url: str
    at: datetime
    is_whole: bool


@dataclass(frozen=True)
class Exposure:
    """One line of the review is stored in this form."""

    title: str
    url: str
    day: str
    file: int
    name: str
    findings: list[str]


_SOURCES: list[Callable[[], Iterable[SentUpload]]] = []


def register(source: Callable[[], Iterable[SentUpload]]) -> None:
    """An app that sends uploads out calls this while the application starts."""
    _SOURCES.append(source)


def _sent_uploads() -> list[SentUpload]:
    return [sent for source in _SOURCES for sent in source()]


def queue_review(now: datetime) -> None:
    """Queue each file by itself, so that other work need not wait for all of them."""
    if ExposureReview.objects.exists():
        return
    keys = sorted({sent.stored.pk for sent in _sent_uploads()})
    for key in keys:
        inspect_sent.enqueue(key)
    if keys:
        list_exposures.enqueue()


@task(priority=BACKGROUND_PRIORITY - 1)
def inspect_sent(file_pk: int) -> None:
    """Inspect one file for the review, which also names a file that is gone."""
    with suppress(Discarded, ContentChanged):
        inspect_file(StoredFile.objects.get(pk=file_pk), seconds=WORKER_SECONDS)


@task(priority=BACKGROUND_PRIORITY - 2)
def list_exposures() -> None:
    """Write the review, which is the office's task if it lists anything."""
    if ExposureReview.objects.exists():
        return
    exposures = [asdict(exposure) for exposure in _exposures()]
    ExposureReview(pk=1, exposures=exposures, is_open=bool(exposures)).store_as(SYSTEM, action="inspect_file")


def _exposures() -> Iterator[Exposure]:
    for sent in _sent_uploads():
        findings = _findings_that_left(sent)
        if findings:
            day = format_date(timezone.localdate(sent.at))
            yield Exposure(sent.title, sent.url, day, sent.stored.pk, sent.stored.name, findings)


def _findings_that_left(sent: SentUpload) -> list[str]:
    try:
        inspection = inspect_file(sent.stored, seconds=WORKER_SECONDS)
    except (Discarded, ContentChanged):
        return [_GONE]
    if inspection.history.exclude(clearance="").filter(history_date__lte=sent.at).exists():
        return []
    left = [finding for finding in inspection.concealed if sent.is_whole or finding.kind != Concealment.BESIDE_PAGES]
    return [str(finding) for finding in left]


@transaction.atomic
def conclude_review(*, conclusion: str, actor: Actor) -> ExposureReview:
    """Record what the office made of the list, which ends its task."""
    rules.require_action(actor, "review_exposures")
    review = ExposureReview.objects.select_for_update().first()
    if review is None or not review.exposures:
        raise DomainError("確認が必要なファイルはありません。")
    return review.store_as(actor, action="review_exposures", conclusion=conclusion, is_open=False)
