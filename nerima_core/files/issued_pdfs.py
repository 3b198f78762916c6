"""発出した書類の保管: what is issued is kept as the very PDF, and no other PDF of it is ever handed out.

`keep` notes in the issuing transaction that a PDF is owed, and has it printed after the commit, when no lock is held.
Should that fail, the first download prints it, or the nightly housekeeping (docs/decisions/0036).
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
PLAIN, SEALED = "issued-paper", "issued-paper-sealed"
_TITLE_LENGTH = 200

_ISSUED_ON: dict[str, Callable[[Any], date | None]] = {}
_prints_at_commit = ContextVar("prints_at_commit", default=True)


def register_keeping() -> None:
    """Called once, while the application starts."""
    actions.register(ACTION, "発出した書類の保管")
    for code, label in ((PLAIN, "発出した書類"), (SEALED, "発出した書類（暗号化）")):
        # Nobody gets one by the number of its file: the paper's own page asks the permission and notes the look.
        purpose = purposes.Purpose(
            code, label, frozenset({FileType.PDF}), 200 * MEGABYTE, lambda user, stored: False, reach=Reach.GENERATED
        )
        purposes.register(purpose)


def register(code: str, *, issued_on: Callable[[Any], date | None], numbers_unkept: bool = False) -> None:
    """Rows of this sheet are issued through `keep`; `issued_on(row)` is None of one that is not issued now.

    An issued row without a kept PDF prints as it did, without page numbers. `numbers_unkept` gives it them: for sheets
    whose rows are also taken over from paper, and never went out in our layout.
    """
    _ISSUED_ON[code] = issued_on
    output.serve_issued(code, partial(_serve, code, numbers_unkept))


def register_stored(code: str, *, file: Callable[[Any], StoredFile | None]) -> None:
    """Rows of this sheet name the PDF that went out themselves, and it is what every print of them gives."""

    def serve(row: Any, allow_missing: bool) -> bytes | None:
        return services.content_of(stored) if (stored := file(row)) else None

    output.serve_issued(code, serve)


def keep(code: str, row: Any, *, actor: Actor, key: CaseKey | None = None) -> KeptPaper:
    """Keep the PDF of `row`, which the caller's transaction issues; one with personal data under its case's `key`.

    The sheet's label of the row stands in the trail, in clear. A later `keep` of the same row takes the place of this.
    """
    paper = KeptPaper(sheet=code, row=row.pk, title=sheets.get(code).label(row)[:_TITLE_LENGTH], key=key)
    paper.store_as(actor, action=ACTION)
    if _prints_at_commit.get():
        transaction.on_commit(lambda: _print_owed(paper), robust=True)
    return paper


def keep_sealed(code: str, row: Any, pdf: bytes, *, key: CaseKey, purpose: str, actor: Actor) -> StoredFile | None:
    """Keep `pdf` under `key`, for a row that names its file (`register_stored`); `str(row)` stands in clear.

    `purpose` says who may download it, and has `unsealed` as its `opens`.
    """
    paper = KeptPaper(sheet=code, row=row.pk, title=str(row)[:_TITLE_LENGTH], key=key).save_as(actor, action=ACTION)
    return _store(paper, pdf, has_substitutes=False, sealed_for=purpose).file


def unsealed(stored: StoredFile) -> bytes:
    """The PDF that `keep_sealed` was given. Raises as `content_of`."""
    return content_of(KeptPaper.objects.select_related("file", "key").get(file=stored))


def kept_key(code: str, row: Any) -> int | None:
    """Which kept paper counts for `row` now, for `keep_again`."""
    return paper.pk if (paper := _last(code, row.pk)) else None


def keep_again(code: str, row: Any, key: int | None, *, actor: Actor) -> None:
    """`row` says again what it said when its `kept_key` was `key`: that PDF counts, not one that was kept since."""
    if kept_key(code, row) == key:
        return
    paper = KeptPaper.objects.exclude(file=None).filter(pk__in=[key] if key else []).first()
    if paper is None:
        keep(code, row, actor=actor)
        return
    paper.pk, paper._state.adding = None, True
    paper.save_as(actor, action=ACTION)


def printed_later() -> AbstractContextManager[object]:
    """What is kept inside gets its PDF from `print_owed`, or when it is first requested, not at the commit."""
    return _prints_at_commit.set(False)


def is_kept(code: str, row: Any) -> bool:
    """Whether `row` was ever issued through `keep`."""
    return _last(code, row.pk) is not None


def content_of(paper: KeptPaper) -> bytes:
    """The PDF. Raises CaseKeyErased, WardKeyMissing, Discarded, and ContentChanged when it is damaged or gone."""
    if paper.file is None:
        raise ContentChanged(paper.title)
    content = services.raw_content(paper.file)
    if paper.key is not None:
        content = encryption.unseal(content, paper.key, paper.title)
    if _digest(content, paper.key) != paper.digest:
        raise ContentChanged(paper.title)
    return content


def files_under(key: CaseKey) -> QuerySet[StoredFile]:
    """The PDFs that are kept under a case's key."""
    return StoredFile.objects.filter(pk__in=KeptPaper.objects.filter(key=key).values("file"), discarded_at=None)


def discard_under(key: CaseKey, *, action: str, actor: Actor, at: datetime) -> list[StoredFile]:
    """Remove the PDFs of a case with the caller's transaction, which erases its key."""
    return services.discard(files_under(key), action=action, actor=actor, at=at)


def print_owed(**lookup: object) -> None:
    """Print what could not be printed when it was issued; one that still cannot is raised after the others."""
    error_isolation.each(KeptPaper.objects.filter(file=None, key__erased_at=None, **lookup).order_by("pk"), _print_owed)


def _serve(code: str, numbers_unkept: bool, row: Any, allow_missing: bool) -> bytes | None:
    day, sheet = _ISSUED_ON[code](row), sheets.get(code)
    if day is None:
        return None
    paper = _last(code, row.pk)
    if paper is None:  # issued before PDFs were kept, or on paper
        with document_info.using(day=day, numbers_pages=numbers_unkept):
            return output.print_anew(sheet, row, day, allow_missing)
    if paper.file is None:
        paper = _print(paper, row, day)
    if paper.has_substitutes and not allow_missing:
        output.print_anew(sheet, row, day, allow_missing=False)  # for its MissingGlyphs, which names the characters
        raise MissingGlyphs([])  # a font that was installed since has them all
    return content_of(paper)


def _last(code: str, pk: int) -> KeptPaper | None:
    return KeptPaper.objects.filter(sheet=code, row=pk).select_related("file", "key").order_by("-pk").first()


def _print_owed(paper: KeptPaper) -> None:
    """Unless it is printed by now, or the row says something else since: it was taken back or issued again."""
    sheet, last = sheets.get(paper.sheet), _last(paper.sheet, paper.row)
    row = sheet.queryset().filter(pk=paper.row).first()
    if last is None or last != paper or last.file or row is None or not (day := _ISSUED_ON[paper.sheet](row)):
        return
    with municipality.holding(reads_on_demand=True):
        if sheet.complete is not None:
            sheet.complete([row], day)
        _print(last, row, day)


def _print(paper: KeptPaper, row: Any, day: date) -> KeptPaper:
    sheet = sheets.get(paper.sheet)
    with document_info.using(day=day):
        try:
            return _store(paper, output.print_anew(sheet, row, day, allow_missing=False), has_substitutes=False)
        except MissingGlyphs:
            return _store(paper, output.print_anew(sheet, row, day, allow_missing=True), has_substitutes=True)


@transaction.atomic
def _store(paper: KeptPaper, pdf: bytes, *, has_substitutes: bool, sealed_for: str = SEALED) -> KeptPaper:
    """Of two processes that printed at once, the first one's is kept."""
    paper = KeptPaper.objects.select_for_update().get(pk=paper.pk)
    if paper.file is not None:
        return paper
    content, purpose = (encryption.seal(pdf, paper.key), sealed_for) if paper.key else (pdf, PLAIN)
    name = services.plain_name(safe_name(f"{paper.title}.pdf"))
    paper.file = services.put(name, content, kind=FileType.PDF, is_active=False, actor=SYSTEM, purpose=purpose)
    return paper.store_as(SYSTEM, action=ACTION, digest=_digest(pdf, paper.key), has_substitutes=has_substitutes)


def _digest(pdf: bytes, key: CaseKey | None) -> str:
    return key.digest(pdf) if key else digest_of(pdf)
