"""Decides who may download the original of an upload that leaves the office, and gives other readers the safe copy."""

from io import BytesIO
from typing import IO

from django.utils import timezone

from nerima_core.files import purposes
from nerima_core.files.gate.inspection_results import copy_name
from nerima_core.files.gate.queries import flagged_files, needs_inspection
from nerima_core.files.gate.sent_uploads import SentUpload
from nerima_core.files.gate.services import inspect_file
from nerima_core.files.models import StoredFile
from nerima_core.files.services import open_content
from nerima_core.history.errors import DomainError
from nerima_core.organization import rules
from nerima_core.organization.models import Assignment, User


def needs_original(user: User, stored: StoredFile) -> bool:
    """Return whether the user needs the original upload rather than its safe copy.

    That is so if they decide on its hidden content, belong to the department that uploaded it, or approve it.
    """
    return (
        rules.may(user, "clear_file")
        or _is_of_uploading_department(user, stored)
        or purposes.get(stored.purpose).approves(user, stored)
    )


def _is_of_uploading_department(user: User, stored: StoredFile) -> bool:
    """Return whether the user is currently in a department to which the uploader belonged on the day of the upload.

    So access to the original does not follow its uploader to another department.
    """
    if stored.owner_id is None:
        return False
    assignments = Assignment.objects.as_of(timezone.localdate(stored.stored_at))
    return bool(assignments.filter(user=stored.owner_id, department__in=user.department_ids_today).exists())


def open_for(user: User, stored: StoredFile) -> tuple[str, IO[bytes]]:
    """Open the file for a permitted reader, and return its name and content: the original, or else a safe copy.

    Raises DomainError if the reader can be given neither, and StillInspecting.
    """
    purpose = purposes.get(stored.purpose)
    if not purpose.is_gated or stored.discarded_at or needs_original(user, stored):
        return stored.name, open_content(stored)
    uploads = purpose.bound_from(stored)
    if uploads is not None:
        if not _went_out_concealing(uploads):
            return stored.name, open_content(stored)
    elif needs_inspection(stored):
        inspection = inspect_file(stored)
        if inspection.is_passed:
            return stored.name, open_content(stored)
        if inspection.copy:
            return copy_name(stored), open_content(inspection.copy)
    elif purpose.redraws:
        return copy_name(stored), BytesIO(purpose.redraws(stored))
    raise DomainError(
        f"「{stored.name}」は、非表示の内容を含むおそれがあり、閲覧用の写しもありません。"
        "内容が必要なときは、ファイルを登録した課に問い合わせてください。"
    )


def _went_out_concealing(uploads: list[SentUpload]) -> bool:
    """Return whether any of the uploads was sent out with hidden content that nobody has approved.

    A merged PDF of meeting papers that was made before uploads were checked still contains what they hide.
    """
    by_key = {sent.stored.pk: sent for sent in uploads}
    doubtful = [file for file in flagged_files(sent.stored for sent in uploads) if not file.inspection.is_passed]
    return any(by_key[file.stored.pk].exposed_findings(file.inspection) for file in doubtful)
