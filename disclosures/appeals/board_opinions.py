"""Stores and reads the PDF of the review board's opinion (答申書).

It names people, so it is encrypted with the request's key and destroyed with that key.
"""

from disclosures.models import Appeal
from disclosures.requesters.services.people import note_look
from nerima_core.files import issued_pdfs, purposes
from nerima_core.files.examining import examine
from nerima_core.files.kinds import MEGABYTE, FileType
from nerima_core.files.models import StoredFile
from nerima_core.history.write_context import Actor

_CODE = "appeal-report"
# The file cannot be downloaded by its id: the appeal's own page checks the permission and logs the access.
MAX_REPORT = 20 * MEGABYTE
_PURPOSE = purposes.Purpose(
    _CODE,
    "答申書（暗号化）",
    frozenset({FileType.PDF}),
    MAX_REPORT,
    lambda user, stored: False,
    opens=issued_pdfs.decrypted_content,
    reach=purposes.Reach.INTERNAL,
)


def register_reports() -> None:
    """Register the file purpose for the review board's opinions. Called once at start-up."""
    purposes.register(_PURPOSE)


def check_board_opinion(name: str, content: bytes) -> None:
    """Validate an uploaded opinion PDF. Raises FileRefused.

    Call this outside a transaction, so that none has to wait for the check.
    """
    examine(name, content, _PURPOSE)


def store_board_opinion(appeal: Appeal, pdf: bytes, actor: Actor) -> StoredFile | None:
    """Encrypt and store an opinion PDF that has passed `check_board_opinion`."""
    return issued_pdfs.keep_encrypted(_CODE, appeal, pdf, key=appeal.case.key, purpose=_CODE, actor=actor)


def read_board_opinion(appeal: Appeal, stored: StoredFile, *, actor: Actor) -> bytes:
    """Return the decrypted opinion PDF and log the access.

    Raises NotPermitted, CaseKeyErased, WardKeyMissing, Discarded or ContentChanged.
    """
    content = issued_pdfs.decrypted_content(stored)
    note_look(appeal.case, purpose="答申書の閲覧", actor=actor)
    return content
