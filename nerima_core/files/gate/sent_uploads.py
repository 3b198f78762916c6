"""Uploads that have gone out, and their lines in the office's review."""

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
    """An upload went out at `at`, in what `title` and `url` name: byte for byte if `is_whole`, else as pages."""

    stored: StoredFile
    title: str
    url: str
    at: datetime
    is_whole: bool
    is_online: bool = False  # the office still has it on the public pages

    def exposure(self, findings: list[str]) -> Exposure:
        day = format_date(timezone.localdate(self.at))
        return Exposure(self.title, self.url, day, self.stored.pk, self.stored.name, findings)

    def findings_that_left(self, inspection: FileInspection) -> list[str]:
        """Leave out those that the gate had dealt with by then."""
        handled = inspection.history.exclude(clearance="", interim="").filter(history_date__lte=self.at)
        then = handled.order_by("history_id").last()
        concealed = inspection.concealed
        if then:
            was_copy = (then.clearance or then.interim) == Clearance.COPY
            concealed = [
                found for found in concealed if asdict(found) not in then.findings and _has_left(found, was_copy)
            ]
        return [str(finding) for finding in concealed if self.is_whole or finding.kind != Concealment.BESIDE_PAGES]


def _has_left(unknown: Concealed, was_copy: bool) -> bool:
    """A copy lacked all but its fonts and a doubtful layer. Fonts add nothing for a person who let the file pass."""
    if unknown.what in (SPELLING_FONT, UNTRIMMED_FONT):
        return was_copy
    return unknown == DOUBTFUL_LAYER or not was_copy


@dataclass(frozen=True)
class Exposure:
    """One line of the review is stored in this form."""

    title: str
    url: str
    day: str
    file: int
    name: str
    findings: list[str]


SOURCES: list[Callable[[], Iterable[SentUpload]]] = []


def all_sent() -> list[SentUpload]:
    """Return what the apps that have registered (`exposures.register`) have distributed or published."""
    return [sent for source in SOURCES for sent in source()]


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
