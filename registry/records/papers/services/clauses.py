"""Services that attach and remove a draft's privacy clauses (特記事項), starting from one of its sheets."""

from django.db import transaction

from nerima_core.files.forms import Upload
from nerima_core.files.services import store
from nerima_core.history.write_context import Actor
from registry.records.models import Attachment, RecordVersion
from registry.records.papers.attaching import PURPOSE
from registry.records.papers.clauses import NAME
from registry.records.proposals.services.locks import locked_record


@transaction.atomic
def attach_clauses(record: RecordVersion, *, upload: Upload, actor: Actor) -> Attachment:
    """Attach the upload to the record's proposal as its privacy clauses (特記事項).

    It replaces an earlier file, which stays in the audit trail. Raises FileRefused.
    """
    attachment = _attachment(record, "attach_clauses", actor)
    file = store(upload.name, upload.content, actor=actor, purpose=PURPOSE)
    return attachment.store_as(actor, action="attach_clauses", file=file, lock=attachment.lock + 1)


@transaction.atomic
def remove_clauses(record: RecordVersion, *, actor: Actor) -> None:
    """Clear the file and text of the proposal's attachment with the contract's privacy clauses (特記事項).

    The attachment's row stays, so an explanatory paper that lists it still does.
    """
    attachment = _attachment(record, "remove_clauses", actor)
    if attachment.file_id or attachment.text:
        attachment.store_as(actor, action="remove_clauses", file=None, text="", lock=attachment.lock + 1)


def _attachment(record: RecordVersion, action: str, actor: Actor) -> Attachment:
    record = locked_record(record, actor, action)
    stored = Attachment.objects.filter(proposal=record.proposal, name=NAME).order_by("-pk").first()
    return stored or Attachment(proposal=record.proposal, name=NAME)
