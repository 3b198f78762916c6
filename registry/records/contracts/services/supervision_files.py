"""The attachments of a supervision entry: photographs of a visit, a contractor's report."""

from hashlib import sha256

from django.db import transaction

from nerima_core.files import purposes
from nerima_core.files.forms import Upload
from nerima_core.files.kinds import ATTACHMENTS, MEGABYTE
from nerima_core.files.models import StoredFile
from nerima_core.files.purposes import Reach
from nerima_core.files.services import store
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import User
from registry.records.models import SupervisionEntry, SupervisionFile

PURPOSE = "supervision-file"


def _may_read(user: User, stored: StoredFile) -> bool:
    entries = SupervisionEntry.objects.filter(files__file=stored, files__is_removed=False)
    return rules.permitted(entries, user, "view_supervisionentry").exists()


@transaction.atomic
def attach_supervision_file(
    entry: SupervisionEntry, *, upload: Upload, actor: Actor, title: str = ""
) -> SupervisionFile:
    """Attach an upload to the record of a contractor's supervision (監督の記録), and return the attachment.

    If the same content is already attached, that attachment is returned. Raises FileRefused, ValidationError.
    """
    entry = lock_and_authorize(entry, actor, "attach_supervision_file")
    digest = sha256(upload.content).hexdigest()
    there: SupervisionFile | None = entry.files.filter(file__digest=digest, is_removed=False).first()
    if there is not None:
        return there
    stored = store(upload.name, upload.content, actor=actor, purpose=PURPOSE)
    row = SupervisionFile(entry=entry, file=stored, title=title or stored.name[:100])
    return row.store_as(actor, action="attach_supervision_file")


@transaction.atomic
def remove_supervision_file(row: SupervisionFile, *, reason: str, actor: Actor) -> SupervisionFile:
    """Mark a supervision entry's attachment as removed. It stays in the audit trail.

    Raises DomainError, ReasonRequired.
    """
    rules.require(actor, "remove_supervision_file", row.entry)
    row = SupervisionFile.objects.select_for_update().get(pk=row.pk)
    if row.is_removed:
        raise DomainError("この添付は、削除済みです。")
    row.is_removed = True
    return row.save_as(actor, action="remove_supervision_file", reason=reason)


# Many of these files come from contractors, so they are never displayed inline in the browser.
SUPERVISION_FILES = purposes.Purpose(
    PURPOSE, "監督の記録の添付", ATTACHMENTS, 20 * MEGABYTE, _may_read, shown=False, reach=Reach.INTERNAL
)
