"""Uploads that have gone out, and their lines in the office's review."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import datetime

from django.utils import timezone

from common.wareki import format_date
from files import purposes
from files.gate.findings import Concealment
from files.models import ExposureReview, FileInspection, StoredFile
from history.writing import SYSTEM


@dataclass(frozen=True)
class SentUpload:
    """An upload went out at `at`, in what `title` and `url` name: byte for byte if `is_whole`, else as pages."""

    stored: StoredFile
    title: str
    url: str
    at: datetime
    is_whole: bool
    is_online: bool = False  # the office still has it on the public pages

    def exposure(self, findings: list[str]) -> "Exposure":
        day = format_date(timezone.localdate(self.at))
        return Exposure(self.title, self.url, day, self.stored.pk, self.stored.name, findings)

    def findings_that_left(self, inspection: FileInspection) -> list[str]:
        """Return nothing where the gate had dealt with the findings by then."""
        if inspection.history.exclude(clearance="", interim="").filter(history_date__lte=self.at).exists():
            return []
        concealed = inspection.concealed
        return [str(finding) for finding in concealed if self.is_whole or finding.kind != Concealment.BESIDE_PAGES]


@dataclass(frozen=True)
class Exposure:
    """One line of the review is stored in this form."""

    title: str
    url: str
    day: str
    file: int
    name: str
    findings: list[str]


def publications_of(stored: StoredFile) -> list[SentUpload]:
    """Return where the file's content is, or once was, on the public pages."""
    return [sent for sent in purposes.get(stored.purpose).published() if sent.stored.digest == stored.digest]


def is_online(stored: StoredFile) -> bool:
    return any(sent.is_online for sent in publications_of(stored))


def add_to_review(exposures: Sequence[Exposure]) -> None:
    """They join a review that is still open, so that the office has one task. Call it in a transaction."""
    if not exposures:
        return
    reviews = ExposureReview.objects.select_for_update()
    review = reviews.filter(is_open=True).first() or reviews.filter(pk=ExposureReview.WORKBOOKS).first()
    if review is None:
        review = ExposureReview(pk=ExposureReview.WORKBOOKS)
    keys = {exposure.file for exposure in exposures}
    others = [line for line in review.exposures if line["file"] not in keys]
    review.store_as(SYSTEM, action="inspect_file", exposures=[*others, *map(asdict, exposures)], is_open=True)
