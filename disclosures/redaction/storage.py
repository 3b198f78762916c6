"""Store originals, their extracted text and redacted copies as files encrypted with the request's key.

Page images are a cache beside them. They are also encrypted, and have no database row, so no backup or export includes
them.
"""

import json
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import partial
from io import BytesIO
from itertools import chain, groupby, pairwise

from django.core.files.base import ContentFile
from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from disclosures.models import DisclosureRequest, Document, OriginalPage, Referral
from nerima_core.files import encryption, issued_pdfs, purposes, services
from nerima_core.files.kinds import FileType
from nerima_core.files.models import StoredFile
from nerima_core.files.purposes import Reach
from nerima_core.files.redaction_engine import originals
from nerima_core.files.redaction_engine.characters import PageText
from nerima_core.files.redaction_engine.layout import EDGE, Layout
from nerima_core.files.storage import store
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.write_context import Actor

MOST_BYTES, MOST_PAGES = originals.MAX_BYTES, 500
ORIGINAL, TEXT, COPY = "request-original", "request-text", "request-copy"
DRAFT = "request-draft"
_LABELS = {
    ORIGINAL: "原本のファイル",
    DRAFT: "一時保存した回答の添付ファイル",
    TEXT: "原本から読み取った文字",
    COPY: "交付用の写しのPDF",
}
_DPI = 130


def register_purposes() -> None:
    """Register the file purposes for redaction, none of which can be downloaded by file id.

    The files are served only by the document's views, which check the permission and log the access.
    """
    for code, label in _LABELS.items():
        kinds = frozenset({FileType.PDF})
        reach = Reach.GENERATED if code == COPY else Reach.INTERNAL
        purposes.register(
            purposes.Purpose(code, f"{label}（暗号化）", kinds, MOST_BYTES, lambda user, stored: False, reach=reach)
        )


def keep(purpose: str, document: Document | Referral, content: bytes, actor: Actor) -> StoredFile:
    """Store `content` as a file encrypted with the request's key.

    The file is named after `str(document)`, never after the upload.
    """
    stored = issued_pdfs.keep_encrypted(purpose, document, content, key=document.case.key, purpose=purpose, actor=actor)
    assert stored is not None  # noqa: S101
    return stored


def keep_texts(document: Document, texts: dict[int, PageText], actor: Actor) -> StoredFile:
    """Store the extracted texts of several pages, given as a dict by page id, in one encrypted file."""
    return keep(TEXT, document, json.dumps({pk: text.to_json() for pk, text in texts.items()}).encode(), actor)


def texts_of(pages: Iterable[OriginalPage]) -> Iterator[tuple[OriginalPage, PageText]]:
    """Yield (page, extracted text) for each of `pages` whose text has been extracted."""
    for stored, group in groupby((page for page in pages if page.text_file_id), lambda page: page.text_file_id):
        texts = json.loads(issued_pdfs.decrypted_content(StoredFile.objects.get(pk=stored)))
        for page in group:
            yield page, PageText.from_json(texts[str(page.pk)])


def layouts_of(pages: Iterable[OriginalPage]) -> Iterator[tuple[OriginalPage, Layout]]:
    """Yield (page, Layout) for searching each of `pages` whose text has been extracted.

    A Layout includes the adjoining lines of the previous and next page.
    """
    read = chain([(OriginalPage(), PageText())], texts_of(pages), [(OriginalPage(), PageText())])
    for ((_, before), (page, text)), (_, (_, after)) in pairwise(pairwise(read)):
        yield page, Layout(text, before.lines()[-EDGE:], after.lines()[:EDGE])


def picture(stored: StoredFile, number: int, key: CaseKey, turn: int = 0) -> bytes:
    """Return the PNG of one page of an original or a copy, rotated by `turn` degrees.

    The file itself is decrypted only if the image is not cached yet.
    """
    if not store().exists(_image_path(stored, number)):
        draw(stored, issued_pdfs.decrypted_content(stored), [number], key)
    with store().open(_image_path(stored, number)) as file:
        png = encryption.decrypt_padded(file.read(), key, stored.name)
    return _turned(png, turn) if turn else png


def draw(stored: StoredFile, content: bytes, numbers: Iterable[int], key: CaseKey) -> None:
    """Render and cache the images of the pages `numbers` that are not cached yet."""
    if lacking := [number for number in numbers if not store().exists(_image_path(stored, number))]:
        for number, png in zip(lacking, originals.pictures(content, lacking, dpi=_DPI), strict=True):
            store().save(_image_path(stored, number), ContentFile(encryption.encrypt_padded(png, key)))


def discard(files: QuerySet[StoredFile], *, action: str, actor: Actor) -> Sequence[StoredFile]:
    """Discard the files and return them. Their cached page images are deleted when the transaction commits."""
    gone = services.discard(files.filter(discarded_at=None), action=action, actor=actor, at=timezone.now())
    for stored in gone:
        transaction.on_commit(partial(_delete_cached_images, stored), robust=True)
    return gone


def erase(case: DisclosureRequest, *, action: str, actor: Actor) -> list[str]:
    """Discard a request's redaction files before its key is destroyed.

    Return one line for the erasure certificate per kind of file.
    """
    files = issued_pdfs.files_under(case.key).filter(purpose__in=_LABELS)
    kinds = [stored.purpose for stored in discard(files, action=action, actor=actor)]
    return [f"{label}　{kinds.count(code)}件" for code, label in _LABELS.items() if code in kinds]


def _image_path(stored: StoredFile, number: int | str) -> str:
    """Return the storage path of a page's cached image.

    It uses the encrypted file's digest, so that after a restore no other upload can be matched with these images.
    """
    return f"pages/{stored.digest}/{number}"


def _delete_cached_images(stored: StoredFile) -> None:
    with suppress(FileNotFoundError):
        for name in store().listdir(_image_path(stored, ""))[1]:
            store().delete(_image_path(stored, name))
        store().delete(_image_path(stored, "").rstrip("/"))


def _turned(png: bytes, turn: int) -> bytes:
    from PIL import Image

    out = BytesIO()
    with Image.open(BytesIO(png)) as drawn:
        drawn.rotate(-turn, expand=True).save(out, "PNG", compress_level=1)
    return out.getvalue()
