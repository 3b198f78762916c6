"""Archives the exact PDF of each issued document (発出した書類の保管), so that no other PDF of it is ever handed out.

`keep` records in the issuing transaction that a PDF is outstanding, and renders it after the commit, when no lock is
held. If that fails, the first download or the nightly housekeeping renders it (docs/decisions/0036).
"""

from collections.abc import Callable
from contextlib import AbstractContextManager
from contextvars import ContextVar
from datetime import date, datetime
from functools import partial
from typing import Any

from django.db import transaction
from django.db.models import QuerySet

from nerima_core.common import error_isolation, municipality
from nerima_core.common.file_names import safe_name
from nerima_core.files import encryption, purposes, services
from nerima_core.files.errors import ContentChanged
from nerima_core.files.kinds import MEGABYTE, FileType
from nerima_core.files.models import KeptPaper, StoredFile
from nerima_core.files.purposes import Reach
from nerima_core.files.storage import digest_of
from nerima_core.history import actions
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.printing import document_info, output, sheets
from nerima_core.printing.errors import MissingGlyphs

ACTION = "keep_paper"
PLAIN = "issued-paper"
SEALED = "issued-paper-sealed"
_TITLE_LENGTH = 200

_ISSUED_ON: dict[str, Callable[[Any], date | None]] = {}
_prints_at_commit = ContextVar("prints_at_commit", default=True)


def register_keeping() -> None:
    """Register the audit action and the file purposes for archived PDFs. Called once at start-up."""
    actions.register(ACTION, "発出した書類の保管")
    for code, label in ((PLAIN, "発出した書類"), (SEALED, "発出した書類（暗号化）")):
        # Nobody may download these by file id. The document's own page checks the permission and logs the access.
        purpose = purposes.Purpose(
            code, label, frozenset({FileType.PDF}), 200 * MEGABYTE, lambda user, stored: False, reach=Reach.GENERATED
        )
        purposes.register(purpose)


def register(code: str, *, issued_on: Callable[[Any], date | None], numbers_unkept: bool = False) -> None:
    """Make printing an issued document of the printed form `code` return the PDF archived by `keep`.

    `issued_on(row)` returns a document's date of issue, or None if it is not currently issued. An issued document with
    no archived PDF is rendered again, without page numbers. `numbers_unkept` adds them, for forms whose documents may
    be migrated from paper and so never went out in this layout.
    """
    _ISSUED_ON[code] = issued_on
    output.register_issued_pdf_source(code, partial(_serve, code, numbers_unkept))


def register_stored(code: str, *, file: Callable[[Any], StoredFile | None]) -> None:
    """Make every print of a row of the sheet (printed form) `code` return the stored PDF that `file(row)` gives, if
    any.
    """

    def serve(row: Any, allow_missing: bool) -> bytes | None:
        return services.content_of(stored) if (stored := file(row)) else None

    output.register_issued_pdf_source(code, serve)


def keep(code: str, row: Any, *, actor: Actor, key: CaseKey | None = None) -> KeptPaper:
    """Archive the PDF of `row`, which the caller's transaction is issuing. It is rendered after the commit.

    Pass the case's `key` to encrypt a PDF with personal data. The row's label is recorded unencrypted in the audit
    trail. A later call for the same row supersedes this one.
    """
    paper = KeptPaper(sheet=code, row=row.pk, title=sheets.get(code).label(row)[:_TITLE_LENGTH], key=key)
    paper.store_as(actor, action=ACTION)
    if _prints_at_commit.get():
        transaction.on_commit(lambda: _render_if_outstanding(paper), robust=True)
    return paper


def keep_encrypted(code: str, row: Any, pdf: bytes, *, key: CaseKey, purpose: str, actor: Actor) -> StoredFile | None:
    """Archive an already rendered `pdf` of the document `row`, encrypted with `key`, and return the stored file.

    The caller keeps its own reference to the file, for example for `register_stored`. `str(row)` is stored unencrypted.
    `purpose` decides who may download the file; a download is decrypted only if its `opens` is `decrypted_content`.
    """
    paper = KeptPaper(sheet=code, row=row.pk, title=str(row)[:_TITLE_LENGTH], key=key).save_as(actor, action=ACTION)
    return _store(paper, pdf, has_substitutes=False, sealed_for=purpose).file


def decrypted_content(stored: StoredFile) -> bytes:
    """Return the decrypted content of an archived PDF's file.

    Raises CaseKeyErased, WardKeyMissing, Discarded or ContentChanged.
    """
    return content_of(KeptPaper.objects.select_related("file", "key").get(file=stored))


def kept_key(code: str, row: Any) -> int | None:
    """Return the primary key of the row's current archived PDF (KeptPaper), or None. `keep_again` takes it."""
    return paper.pk if (paper := _last(code, row.pk)) else None


def keep_again(code: str, row: Any, key: int | None, *, actor: Actor) -> None:
    """Make an earlier archived PDF of the document `row` current again, after its content was reverted.

    `code` names the printed form. `key` is what `kept_key` returned before the reverted change; nothing happens if it
    still returns that. Otherwise, if that PDF does not exist, a new one is archived, unencrypted.
    """
    if kept_key(code, row) == key:
        return
    paper = KeptPaper.objects.exclude(file=None).filter(pk__in=[key] if key else []).first()
    if paper is None:
        keep(code, row, actor=actor)
        return
    paper.pk = None
    paper._state.adding = True
    paper.save_as(actor, action=ACTION)


def deferred_rendering() -> AbstractContextManager[object]:
    """Return a context manager in which PDFs to be archived are not rendered at the commit.

    `render_outstanding` or the first download renders them instead.
    """
    return _prints_at_commit.set(False)


def is_kept(code: str, row: Any) -> bool:
    """Return whether a PDF of `row` was ever archived, or recorded as to be archived."""
    return _last(code, row.pk) is not None


def content_of(paper: KeptPaper) -> bytes:
    """Return the archived PDF's bytes, decrypted and verified against its digest.

    Raises CaseKeyErased, WardKeyMissing, Discarded, and ContentChanged if the file is damaged or missing.
    """
    if paper.file is None:
        raise ContentChanged(paper.title)
    content = services.raw_content(paper.file)
    if paper.key is not None:
        content = encryption.decrypt_padded(content, paper.key, paper.title)
    if _digest(content, paper.key) != paper.digest:
        raise ContentChanged(paper.title)
    return content


def files_under(key: CaseKey) -> QuerySet[StoredFile]:
    """Return the archived PDFs that are encrypted with a case's key and not discarded."""
    return StoredFile.objects.filter(pk__in=KeptPaper.objects.filter(key=key).values("file"), discarded_at=None)


def discard_under(key: CaseKey, *, action: str, actor: Actor, at: datetime) -> list[StoredFile]:
    """Discard the archived PDFs of a case. Call it in the transaction that erases the case's key."""
    return services.discard(files_under(key), action=action, actor=actor, at=at)


def render_outstanding(**lookup: object) -> None:
    """Render and archive the issued documents' PDFs that have no file yet. `lookup` filters the KeptPaper rows.

    Those that are withdrawn or superseded, or whose case key is erased, are skipped. If one fails, the others are still
    rendered, and the first error is then raised.
    """
    error_isolation.each(
        KeptPaper.objects.filter(file=None, key__erased_at=None, **lookup).order_by("pk"), _render_if_outstanding
    )


def _serve(code: str, numbers_unkept: bool, row: Any, allow_missing: bool) -> bytes | None:
    day = _ISSUED_ON[code](row)
    sheet = sheets.get(code)
    if day is None:
        return None
    paper = _last(code, row.pk)
    if paper is None:  # issued before PDFs were kept, or on paper
        with document_info.using(day=day, numbers_pages=numbers_unkept):
            return output.print_from_current_data(sheet, row, day, allow_missing)
    if paper.file is None:
        paper = _print(paper, row, day)
    if paper.has_substitutes and not allow_missing:
        # called only to raise MissingGlyphs, which names the characters
        output.print_from_current_data(sheet, row, day, allow_missing=False)
        raise MissingGlyphs([])  # a font installed since then has all the characters
    return content_of(paper)


def _last(code: str, pk: int) -> KeptPaper | None:
    return KeptPaper.objects.filter(sheet=code, row=pk).select_related("file", "key").order_by("-pk").first()


def _render_if_outstanding(paper: KeptPaper) -> None:
    """Render and store an issued document's PDF that is still waiting to be archived.

    Does nothing if that is done already, or if the document was withdrawn or issued again.
    """
    sheet = sheets.get(paper.sheet)
    last = _last(paper.sheet, paper.row)
    row = sheet.queryset().filter(pk=paper.row).first()
    if last is None or last != paper or last.file or row is None or not (day := _ISSUED_ON[paper.sheet](row)):
        return
    with municipality.cache_scope(reads_on_demand=True):
        if sheet.complete is not None:
            sheet.complete([row], day)
        _print(last, row, day)


def _print(paper: KeptPaper, row: Any, day: date) -> KeptPaper:
    sheet = sheets.get(paper.sheet)
    with document_info.using(day=day):
        try:
            return _store(
                paper, output.print_from_current_data(sheet, row, day, allow_missing=False), has_substitutes=False
            )
        except MissingGlyphs:
            return _store(
                paper, output.print_from_current_data(sheet, row, day, allow_missing=True), has_substitutes=True
            )


@transaction.atomic
def _store(paper: KeptPaper, pdf: bytes, *, has_substitutes: bool, sealed_for: str = SEALED) -> KeptPaper:
    """Store `pdf` as the file of `paper`, encrypted if it has a key.

    If another process stored one first, that stays.
    """
    paper = KeptPaper.objects.select_for_update().get(pk=paper.pk)
    if paper.file is not None:
        return paper
    content, purpose = (encryption.encrypt_padded(pdf, paper.key), sealed_for) if paper.key else (pdf, PLAIN)
    name = services.plain_name(safe_name(f"{paper.title}.pdf"))
    paper.file = services.put(name, content, kind=FileType.PDF, is_active=False, actor=SYSTEM, purpose=purpose)
    return paper.store_as(SYSTEM, action=ACTION, digest=_digest(pdf, paper.key), has_substitutes=has_substitutes)


def _digest(pdf: bytes, key: CaseKey | None) -> str:
    return key.digest(pdf) if key else digest_of(pdf)
