"""Warns the user about hidden content in files that were just uploaded."""

from django.contrib import messages
from django.http import HttpRequest

from nerima_core.files.errors import StoreAway
from nerima_core.files.gate.queries import FlaggedFile, needs_inspection
from nerima_core.files.gate.services import StillInspecting, inspect_file
from nerima_core.files.models import StoredFile
from nerima_core.history.write_context import current_request_id

_SECONDS = 15


def warn_of_concealed_content(request: HttpRequest) -> None:
    """Inspect the files that this request stored, and queue messages about any hidden content.

    Call this after the step's transaction, so that no lock is held during the inspection.
    """
    if not current_request_id():
        return
    stored_now = StoredFile.history.filter(request_id=current_request_id()).values("id")
    for stored in filter(needs_inspection, StoredFile.objects.filter(pk__in=stored_now).order_by("pk")):
        try:
            inspection = inspect_file(stored, seconds=_SECONDS)
        except StillInspecting:
            messages.info(request, f"「{stored.name}」は、非表示の内容がないか、引き続き検査しています。")
            continue
        except StoreAway:  # the step is saved, and the file is examined again before it leaves the office
            continue
        file = FlaggedFile(stored, inspection)
        if inspection.is_held:
            messages.warning(request, f"{file.summary}このままでは、配布・公表できません。{file.advice}")
        elif inspection.uses_copy:
            messages.info(request, f"「{stored.name}」は、{file.state}")
