"""Finds the uploaded PDFs in a meeting's papers, both currently and in each past distribution."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime

from django.db.models import Max, Q, QuerySet
from django.urls import reverse

from councils.models import Distribution, MeetingAttachment, MeetingPaper
from nerima_core.files.gate.queries import FlaggedFile, flagged_files
from nerima_core.files.gate.sent_uploads import SentUpload
from nerima_core.files.kinds import FileType
from nerima_core.files.models import StoredFile
from nerima_core.files.services import may_read
from nerima_core.history.models import TrackedModel
from nerima_core.organization.models import User
from registry.records.models import Attachment, PaperAttachment

_PRINTED = Q(is_removed=False, is_omitted=False, in_text=False)
_DISTRIBUTIONS = Distribution.objects.select_related("meeting__body", "meeting__term", "file", "paper").order_by("pk")


def with_uploads(papers: Sequence[MeetingPaper]) -> list[MeetingPaper]:
    """Return the meeting papers that may contain uploaded files, omitting text-only ones.

    This saves a query if the attachments are prefetched.
    """
    return [paper for paper in papers if paper.file_id or paper.paper_id or paper.attachments.all()]


def current_uploads(papers: Sequence[MeetingPaper]) -> QuerySet[StoredFile]:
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


def flagged_by_paper(papers: Sequence[MeetingPaper], user: User) -> dict[int, list[FlaggedFile]]:
    """Return a dict from meeting paper id to its uploads that were flagged by inspection and that `user` may read.

    Prefetch the papers' attachments.
    """
    uploads = list(current_uploads(with_uploads(papers)))
    inspections = {(file.stored.digest, file.stored.purpose): file.inspection for file in flagged_files(uploads)}
    files = {
        stored.pk: FlaggedFile(stored, inspections[stored.digest, stored.purpose])
        for stored in uploads
        if (stored.digest, stored.purpose) in inspections and may_read(user, stored)
    }
    if not files:
        return {}
    lines = PaperAttachment.objects.filter(_PRINTED, attachment__file__in=files)
    of_proposals = list(lines.values_list("paper", "attachment__file"))
    by_paper = {}
    for paper in papers:
        keys = [paper.file_id]
        keys += [attachment.stored.pk for attachment in paper.attachments.all() if not attachment.is_removed]
        keys += [file_key for paper_key, file_key in of_proposals if paper_key == paper.paper_id]
        by_paper[paper.pk] = [files[key] for key in keys if key in files]
    return by_paper


def distributed_uploads() -> Iterator[SentUpload]:
    return _uploads_in(_DISTRIBUTIONS.all())


def bound_uploads(stored: StoredFile) -> list[SentUpload] | None:
    """Return the uploads included in a distributed packet or paper PDF, or None if `stored` is any other file."""
    distributions = list(_DISTRIBUTIONS.filter(file=stored))
    if not distributions:
        return None
    return list(_uploads_in(distributions))


def _uploads_in(rows: Iterable[Distribution]) -> Iterator[SentUpload]:
    """Yield the uploaded PDFs that each distribution contained when it was generated.

    They are read from the audit trail, because a paper may have been replaced or removed since.
    """
    for distribution in rows:
        at = distribution.file.stored_at
        label = distribution.paper.label if distribution.paper else "資料一式"
        url = reverse("view_agenda", args=[distribution.meeting_id])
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
