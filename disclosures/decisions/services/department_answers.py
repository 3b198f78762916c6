"""Services that save a department's answer to a referral with its originals, and the draft that stores
both until then.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date

from django.db import transaction

from disclosures.cases.services.entries import write
from disclosures.decisions.answer_drafts import AnswerDraft, KeptFile, Upload, answer_draft_of
from disclosures.decisions.services.documents import Found
from disclosures.decisions.services.referring import AlreadyAnswered, answer_referral, locked_referral
from disclosures.models import Document, Referral
from disclosures.redaction import storage
from disclosures.redaction.services.originals import attach_examined
from nerima_core.common.text import looks_same
from nerima_core.files import issued_pdfs
from nerima_core.files.models import StoredFile
from nerima_core.files.redaction_engine.originals import page_sizes
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules

_ACTION = "answer_referral"
DRAFTING = "save_answer_draft"  # separate, or the audit trail would show an answer


@transaction.atomic
def save_answer_draft(
    referral: Referral,
    *,
    typed: Mapping[str, str],
    kept: Collection[int],
    uploads: Sequence[Upload],
    lock: int,
    actor: Actor,
) -> Referral:
    """Save a draft (一時保存) of the answer to a referral. Raises AlreadyAnswered or StaleEdit.

    The draft's earlier files are discarded unless their primary keys are in `kept`.
    """
    referral = _unanswered(referral, actor)
    referral.check_lock(lock)
    earlier = answer_draft_of(referral).files
    _discard([file for file in earlier if file.pk not in kept], actor)
    files = [file for file in earlier if file.pk in kept] + _store(referral, uploads, actor)
    referral.seal(draft=AnswerDraft(dict(typed), files).to_json())
    referral.store_as(actor, action=DRAFTING)
    return referral


@transaction.atomic
def keep_uploads(referral: Referral, *, uploads: Sequence[Upload], actor: Actor) -> list[KeptFile]:
    """Add the files of an invalid form to the draft answer, since a browser does not send them again."""
    referral = _unanswered(referral, actor)
    draft = answer_draft_of(referral)
    added = _store(referral, uploads, actor)
    write(referral, actor, DRAFTING, {}, {"draft": replace(draft, files=draft.files + added).to_json()})
    return added


def answer_with_originals(
    referral: Referral,
    *,
    is_held: bool,
    found: Mapping[int, Found],
    opinion: str,
    kept: Collection[int] = (),
    uploads: Sequence[Upload] = (),
    lock: int,
    on: date,
    actor: Actor,
) -> Referral:
    """Answer the referral, attach the draft's `kept` files and the `uploads`, and delete the draft, in one transaction.

    `found` has the documents keyed by their numbers in the form.
    Raises AlreadyAnswered, StaleEdit, DomainError, ValidationError or FileRefused.
    """
    rules.require_action(actor, _ACTION)
    # The files are examined before any lock is held.
    originals = [_reopened(file) for file in answer_draft_of(referral).files if file.pk in kept]
    originals += uploads
    with transaction.atomic():
        referral = answer_referral(
            referral, is_held=is_held, found=list(found.values()), opinion=opinion, lock=lock, on=on, actor=actor
        )
        documents = _documents_by_number(referral, found)
        for original in originals:
            attach_examined(documents[original.number], original.name, original.content, original.sizes, actor)
        _discard(answer_draft_of(referral).files, actor)
        write(referral, actor, _ACTION, {}, {"draft": ""})
    return referral


def _unanswered(referral: Referral, actor: Actor) -> Referral:
    referral = locked_referral(referral, actor, _ACTION)
    if referral.answered_on is not None:
        raise AlreadyAnswered
    return referral


def _store(referral: Referral, uploads: Iterable[Upload], actor: Actor) -> list[KeptFile]:
    files = []
    for upload in uploads:
        stored = storage.keep(storage.DRAFT, referral, upload.content, actor)
        files.append(KeptFile(upload.number, upload.name, stored.pk))
    return files


def _reopened(file: KeptFile) -> Upload:
    content = issued_pdfs.decrypted_content(StoredFile.objects.get(pk=file.pk))
    return Upload(file.number, file.name, content, page_sizes(content, name=file.name))


def _discard(files: Sequence[KeptFile], actor: Actor) -> None:
    if files:
        storage.discard(
            StoredFile.objects.filter(pk__in=[file.pk for file in files]), action="discard_file", actor=actor
        )


def _documents_by_number(referral: Referral, found: Mapping[int, Found]) -> dict[int, Document]:
    """Return a dict from form number to the Document saved for it, matched by title and, for equal titles, by order."""
    rows = list(referral.documents.standing())
    documents = {}
    for number, document in found.items():
        row = next(row for row in rows if looks_same(row.opened("title"), document.title.strip()))
        rows.remove(row)
        documents[number] = row
    return documents
