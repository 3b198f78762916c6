"""Uploads that have been distributed or published, and their lines in the privacy office's exposure review."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import asdict, dataclass
from datetime import datetime

from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.files.gate.findings import DOUBTFUL_LAYER, SPELLING_FONT, UNTRIMMED_FONT, Concealed, Concealment
from nerima_core.files.gate.models import Clearance
from nerima_core.files.models import ExposureReview, FileInspection, StoredFile
from nerima_core.history.write_context import SYSTEM


@dataclass(frozen=True)
class SentUpload:
    """An upload that was distributed or published at the time `at`, as part of what `title` and `url` name.

    `is_whole` is true if the file was sent byte for byte, and false if only its pages were.
    """

    stored: StoredFile
    title: str
    url: str
    at: datetime
    is_whole: bool
    is_online: bool = False  # the office still has it on the public pages

    def exposure(self, findings: list[str]) -> Exposure:
        day = format_date(timezone.localdate(self.at))
        return Exposure(self.title, self.url, day, self.stored.pk, self.stored.name, findings)

    def exposed_findings(self, inspection: FileInspection) -> list[str]:
        """Return the descriptions of the inspection's findings whose hidden content was sent out with this upload.

        Findings that had been dealt with by the time of sending are left out.
        """
        handled = inspection.history.exclude(clearance="", interim="").filter(history_date__lte=self.at)
        then = handled.order_by("history_id").last()
        concealed = inspection.concealed
        if then:
            was_copy = (then.clearance or then.interim) == Clearance.COPY
            concealed = [
                found for found in concealed if asdict(found) not in then.findings and _was_exposed(found, was_copy)
            ]
        return [str(finding) for finding in concealed if self.is_whole or finding.kind != Concealment.BESIDE_PAGES]


def _was_exposed(unknown: Concealed, was_copy: bool) -> bool:
    """Return whether hidden content that was newly found in an upload had left the office with it.

    `was_copy` says that a cleaned copy was sent instead of the upload. A copy could still leak through its fonts or a
    viewer-dependent layer. `SPELLING_FONT` and `UNTRIMMED_FONT` add nothing for a file that a person approved as it is.
    """
    if unknown.what in (SPELLING_FONT, UNTRIMMED_FONT):
        return was_copy
    return unknown == DOUBTFUL_LAYER or not was_copy


@dataclass(frozen=True)
class Exposure:
    """One line of an exposure review, as it is stored: a file that was sent out, and the hidden content in it."""

    title: str
    url: str
    day: str
    file: int
    name: str
    findings: list[str]


SOURCES: list[Callable[[], Iterable[SentUpload]]] = []


def all_sent() -> list[SentUpload]:
    """Return every upload that has been distributed or published, from the sources given to `exposures.register`."""
    return [sent for source in SOURCES for sent in source()]


def add_to_review(exposures: Sequence[Exposure]) -> None:
    """Add files that were sent out with hidden content to the privacy office's open review of them, or open one.

    The office thus has a single task. Call it in a transaction.
    """
    if not exposures:
        return
    reviews = ExposureReview.objects.select_for_update()
    review = reviews.filter(is_open=True).first() or reviews.filter(pk=ExposureReview.WORKBOOKS).first()
    if review is None:
        review = ExposureReview(pk=ExposureReview.WORKBOOKS)
    keys = {exposure.file for exposure in exposures}
    others = [line for line in review.exposures if line["file"] not in keys]
    review.store_as(SYSTEM, action="inspect_file", exposures=[*others, *map(asdict, exposures)], is_open=True)
