"""The uploaded PDFs of a meeting's papers: those that it has now, and those that each distribution had."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from django.db.models import Max, Q, QuerySet
from django.urls import reverse

from councils.models import Distribution, MeetingAttachment, MeetingPaper
from files.gate.exposures import SentUpload
from files.kinds import FileType
from files.models import StoredFile
from history.models import TrackedModel
from records.models import Attachment, PaperAttachment

_PRINTED = Q(is_removed=False, is_omitted=False, in_text=False)


def with_uploads(papers: Sequence[MeetingPaper]) -> list[MeetingPaper]:
    """Leave out plain texts, which spares a query where the attachments are prefetched."""
    return [paper for paper in papers if paper.file_id or paper.paper_id or paper.attachments.all()]


def present_uploads(papers: Sequence[MeetingPaper]) -> QuerySet[StoredFile]:
    """Return the PDFs that printing `papers` would include."""
    attached = MeetingAttachment.objects.filter(paper__in=papers, is_removed=False)
    of_proposals = PaperAttachment.objects.filter(_PRINTED, paper__in=[paper.paper_id for paper in papers])
    return StoredFile.objects.filter(
        Q(pk__in=[paper.file_id for paper in papers])
        | Q(pk__in=attached.values("file"))
        | Q(pk__in=attached.values("same_as__file"))
        | Q(pk__in=of_proposals.values("attachment__file")),
        type=FileType.PDF,
        discarded_at=None,
    )


def distributed_uploads() -> Iterator[SentUpload]:
    """Read them from the audit trail, because a paper may have been replaced or removed since."""
    rows = Distribution.objects.select_related("meeting__body", "meeting__term", "file", "paper").order_by("pk")
    for distribution in rows:
        at = distribution.file.stored_at
        label = distribution.paper.label if distribution.paper else "資料一式"
        url = reverse("meeting_papers", args=[distribution.meeting_id])
        uploads = StoredFile.objects.filter(pk__in=_file_keys(distribution, at), type=FileType.PDF)
        for stored in uploads.exclude(discarded_at__lte=at).order_by("pk"):
            yield SentUpload(stored, f"{distribution.meeting}の{label}", url, at, is_whole=False)


def _file_keys(distribution: Distribution, at: datetime) -> set[int]:
    papers = _as_of(MeetingPaper, at, Q(meeting=distribution.meeting_id)).filter(is_removed=False)
    if distribution.paper_id:
        papers = papers.filter(id=distribution.paper_id)
    attached = _as_of(MeetingAttachment, at, Q(paper__in=_keys(papers, "id"))).filter(is_removed=False)
    repeated = MeetingAttachment.objects.filter(pk__in=_keys(attached, "same_as"))
    lines = _as_of(PaperAttachment, at, Q(paper__in=_keys(papers, "paper"))).filter(_PRINTED)
    of_proposals = _as_of(Attachment, at, Q(id__in=_keys(lines, "attachment")))
    return {key for rows in (papers, attached, repeated, of_proposals) for key in _keys(rows, "file")}


def _as_of(model: type[TrackedModel], at: datetime, condition: Q) -> QuerySet:
    earlier = model.history.filter(condition, history_date__lte=at).order_by()
    latest = earlier.values("id").annotate(latest=Max("history_id")).values("latest")
    rows: QuerySet = model.history.filter(history_id__in=latest)
    return rows


def _keys(rows: QuerySet, field: str) -> list[int]:
    return [key for key in rows.values_list(field, flat=True) if key is not None]
