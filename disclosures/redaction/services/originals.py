"""Services that attach and remove a document's original files (原本), and start extracting their text."""

from math import ceil

from django.db import transaction
from django.db.models import Q, Sum

from disclosures.cases.services.entries import take_back
from disclosures.cases.services.rows import RowTakenBack
from disclosures.models import Document, MarkState, Original, OriginalPage, Reading
from disclosures.models.redaction import HANDED
from disclosures.redaction import storage
from disclosures.redaction.copy_status import READ, RedactionState
from disclosures.redaction.marks import pages_of
from disclosures.redaction.services.access import locked
from nerima_core.files.errors import FileRefused
from nerima_core.files.models import StoredFile
from nerima_core.files.redaction_engine.geometry import Size
from nerima_core.files.redaction_engine.originals import page_sizes
from nerima_core.files.services import plain_name
from nerima_core.files.storage import digest_of
from nerima_core.history import bulk
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices import jobs
from nerima_core.notices.models import JobState
from nerima_core.organization import rules
from nerima_core.organization.models import User


def attach_original(document: Document, *, name: str, content: bytes, actor: Actor) -> Original:
    """Attach an uploaded file to the document as an original (原本の添付).

    The file is examined before any lock is taken. For a user's upload, a job then extracts the text. Raises
    NotPermitted or FileRefused.
    """
    rules.require(actor, "attach_original", document)
    name = plain_name(name)
    return attach_examined(document, name, content, page_sizes(content, name=name), actor)


@transaction.atomic
def attach_examined(document: Document, name: str, content: bytes, sizes: list[Size], actor: Actor) -> Original:
    """Attach an already examined file as an original. `sizes` comes from `page_sizes`.

    Raises NotPermitted or FileRefused.
    """
    action = "attach_original"
    document = locked(document, actor, action)
    case, digest = document.case, digest_of(content)
    standing = case.originals.standing()
    if any(one.opened("digest") == digest for one in standing.filter(document=document)):
        raise FileRefused(f"「{name}」と同じファイルは、この文書に添付済みです。")
    there = standing.aggregate(pages=Sum("page_count"))["pages"] or 0
    if there + len(sizes) > storage.MOST_PAGES:
        raise FileRefused(
            f"原本は、1件の請求につき{storage.MOST_PAGES}ページまでです（添付済み{there}ページ、"
            f"このファイル{len(sizes):,}ページ）。対象外のページを除いてから添付してください。"
        )
    original = Original(case=case, document=document, page_count=len(sizes))
    original.seal(name=name, digest=digest)
    original.store_as(actor, action=action, file=storage.keep(storage.ORIGINAL, document, content, actor))
    pages = [
        OriginalPage(case=case, original=original, number=number, width=ceil(width * 100), height=ceil(height * 100))
        for number, (width, height) in enumerate(sizes, 1)
    ]
    bulk.create_all_as(pages, actor, action=action)
    if isinstance(actor, User):
        _start_reading(document, actor)
    return original


@transaction.atomic
def remove_original(document: Document, *, original: int, reason: str, actor: Actor) -> Original:
    """Remove an original (原本の取消し), and destroy its content at once, since it may be somebody else's record.

    Raises DomainError.
    """
    action = "remove_original"
    document = locked(document, actor, action)
    row: Original | None = document.originals.standing().filter(pk=original).first()
    if row is None:
        raise RowTakenBack
    if document.copies.filter(HANDED).exists():
        raise DomainError(
            "この文書の写しは交付済みのため、原本を取り消せません。実施の記録が誤りであれば、先に取り消してください。"
        )
    is_in_work = row.pages.filter(Q(is_checked=True) | Q(marks__state=MarkState.ACCEPTED)).exists()
    if is_in_work and not rules.may(actor, "edit_redaction"):
        raise DomainError("この原本は、墨塗りの作業中です。取消しは、請求の担当者に依頼してください。")
    take_back(row, actor, action, reason)
    texts = OriginalPage.history.filter(original=row.pk).values("text_file")  # including those of earlier extractions
    storage.discard(StoredFile.objects.filter(Q(pk=row.file_id) | Q(pk__in=texts)), action="discard_file", actor=actor)
    return row


@transaction.atomic
def read_originals(document: Document, *, page: int | None, actor: User) -> None:
    """Start extracting text again from `page`, at its current rotation, and from all pages that could not be read."""
    document = locked(document, actor, "read_originals")
    pages = list(pages_of(document).filter(Q(pk=page) | Q(reading=Reading.UNREAD)))
    for row in pages:
        row.reading = Reading.WAITING
    bulk.save_all_as(pages, actor, action="read_originals")
    _start_reading(document, actor)


def _start_reading(document: Document, actor: User) -> None:
    """Start the text extraction job, unless one is already queued, which will also pick up the new pages."""
    last = RedactionState(document).job(READ)
    if last is None or last.state != JobState.WAITING:
        title = f"原本の読取り（{document.case.number}）"
        jobs.start(READ, title=title, owner=actor, arguments={"document": document.pk})
