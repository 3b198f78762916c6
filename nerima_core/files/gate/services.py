"""Inspects an upload for hidden content, records how it may be used, and returns the content that is safe to send."""

from collections.abc import Collection

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.tasks import TaskResultStatus, task
from django_tasks_db.models import DBTaskResult

from nerima_core.common.shutdown import stoppable
from nerima_core.files import purposes
from nerima_core.files import services as files
from nerima_core.files.gate.findings import UNEXAMINED, Result
from nerima_core.files.gate.inspection_results import COPY_PURPOSE, current_inspection, record
from nerima_core.files.gate.models import Clearance
from nerima_core.files.gate.queries import FlaggedFile, needs_inspection
from nerima_core.files.kinds import FileType
from nerima_core.files.models import FileInspection, StoredFile
from nerima_core.files.redaction.apart import Ended
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import User

REQUEST_SECONDS = 20
WORKER_SECONDS = 45 * 60  # the queue treats an entry as lost after an hour
BACKGROUND_PRIORITY = -10  # mails and prints go first


class StillInspecting(DomainError):
    """Raised when inspecting a file takes too long for a web request, and the worker has taken it over."""

    is_passing = True
    template = "「{}」は、非表示の内容がないか検査しています。数分後に、もう一度操作してください。"


class FileHeld(DomainError):
    """Raised when a file with hidden content may not be sent out: it has no safe copy, or a person has withheld it."""

    def __init__(self, flagged: FlaggedFile) -> None:
        super().__init__(f"{flagged.summary}{flagged.advice}")


def register_copies() -> None:
    """Register the file purpose for the safe copies of uploads. Called at start-up."""
    label = "配布・公表用の写し"
    types = frozenset({FileType.PDF})
    reach = purposes.Reach.GENERATED
    purposes.register(purposes.Purpose(COPY_PURPOSE, label, types, 0, _may_read_copy, is_uploaded=False, reach=reach))


def _may_read_copy(user: User, copy: StoredFile) -> bool:
    inspection = FileInspection.objects.filter(copy=copy).first()
    if inspection is None:
        return False
    uploads = StoredFile.objects.filter(digest=inspection.digest, purpose=inspection.purpose)
    return any(files.may_read(user, upload) for upload in uploads)


def inspect_file(stored: StoredFile, *, seconds: int = REQUEST_SECONDS) -> FileInspection:
    """Return the file's inspection for hidden content, examining the file first if it has no up-to-date one.

    With fewer `seconds` than WORKER_SECONDS, raises StillInspecting if they do not suffice or the worker already has
    the file in its queue. Call it outside a transaction if possible, because it is slow.
    """
    inspection = current_inspection(stored)
    if inspection:
        return inspection
    if seconds < WORKER_SECONDS and _is_queued(stored):
        raise StillInspecting(stored.name)
    try:
        result = _examine(stored, seconds)
    except Ended:
        if seconds < WORKER_SECONDS:
            inspect_later.enqueue(stored.pk)
            raise StillInspecting(stored.name) from None
        result = Result([UNEXAMINED])
    try:
        return record(stored, result)
    except IntegrityError:  # another process was quicker
        return FileInspection.objects.get(digest=stored.digest, purpose=stored.purpose)


@task(priority=BACKGROUND_PRIORITY)
def inspect_later(file_pk: int) -> None:
    """Inspect a file for hidden content, as a background task."""
    stored = StoredFile.objects.get(pk=file_pk)
    if needs_inspection(stored):
        with stoppable():
            inspect_file(stored, seconds=WORKER_SECONDS)


def _is_queued(stored: StoredFile) -> bool:
    entries = DBTaskResult.objects.filter(task_path=inspect_later.module_path, args_kwargs__args__0=stored.pk)
    return bool(entries.filter(status__in=[TaskResultStatus.READY, TaskResultStatus.RUNNING]).exists())


def _examine(stored: StoredFile, seconds: int) -> Result:
    from nerima_core.files.gate.examination import examine  # it loads the PDF and Excel libraries

    # A PDF that this application generated needs no examination, even if it is stored again as a meeting paper.
    if StoredFile.objects.filter(digest=stored.digest, purpose__in=purposes.generated()).exists():
        return Result([])
    return examine(stored.name, files.content_of(stored), FileType(stored.type), seconds)


@transaction.atomic
def clear_file(inspection: FileInspection, *, clearance: str, actor: Actor, reason: str = "") -> FileInspection:
    """Record a person's decision on how a file with findings is sent out. An empty `clearance` withholds it again.

    Raises ValidationError if the findings do not allow that clearance, or if AS_IS has no reason.
    """
    rules.require_action(actor, "clear_file")
    inspection = FileInspection.objects.select_for_update().get(pk=inspection.pk)
    if clearance and clearance not in inspection.possible_clearances:
        raise ValidationError({"clearance": "このファイルには選択できない取扱いです。選択し直してください。"})
    inspection.interim = ""
    if clearance != Clearance.AS_IS:
        return inspection.store_as(actor, action="clear_file", reason=reason, clearance=clearance, grounds="")
    if not reason.strip():
        raise ValidationError({"reason": "そのまま使用するときは、支障がない理由を入力してください。"})
    return inspection.store_as(actor, action="clear_file", reason=reason, clearance=clearance, grounds=reason)


def require_cleared(stored: StoredFile) -> None:
    """Raise FileHeld or StillInspecting unless the file may be distributed or published."""
    inspection = inspect_file(stored)
    if inspection.is_held:
        raise FileHeld(FlaggedFile(stored, inspection))


def outgoing_content(stored: StoredFile, known_clean: Collection[int] = ()) -> bytes:
    """Return the content to send out: the upload if it is clean or approved as it is, else its safe copy.

    The copy is returned even if the file is withheld; `require_cleared` checks that. `known_clean`, from `clean_keys`,
    saves one query per file. Raises FileHeld if there is no copy, and StillInspecting.
    """
    if stored.pk in known_clean:
        return files.content_of(stored)
    return files.content_of(outgoing_file(stored))


def outgoing_file(stored: StoredFile) -> StoredFile:
    """Return the file to send out: the upload if it is clean or approved as it is, else its safe copy.

    The copy is returned even if the file is withheld; `require_cleared` checks that. Raises FileHeld if there is no
    copy, and StillInspecting.
    """
    inspection = inspect_file(stored)
    if inspection.is_passed:
        return stored
    if inspection.copy is None:
        raise FileHeld(FlaggedFile(stored, inspection))
    return inspection.copy
