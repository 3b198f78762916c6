"""答申書: the 審査会's PDF. It names people, so it is kept under the request's key and destroyed with it."""

from disclosures.models import Appeal
from disclosures.requesters.services.people import note_look
from nerima_core.files import issued_pdfs, purposes
from nerima_core.files.examining import examine
from nerima_core.files.kinds import MEGABYTE, FileType
from nerima_core.files.models import StoredFile
from nerima_core.history.write_context import Actor

_CODE = "appeal-report"
# Nobody gets one by the number of its file: the appeal's own page asks the permission and notes the look.
MAX_REPORT = 20 * MEGABYTE
_PURPOSE = purposes.Purpose(
    _CODE,
    "答申書（暗号化）",
    frozenset({FileType.PDF}),
    MAX_REPORT,
    lambda user, stored: False,
    opens=issued_pdfs.unsealed,
    reach=purposes.Reach.INTERNAL,
)


def register_reports() -> None:
    """Called once, while the application starts."""
    purposes.register(_PURPOSE)


def check_report(name: str, content: bytes) -> None:
    """Before any transaction waits for it. Raises FileRefused."""
    examine(name, content, _PURPOSE)


def keep_report(appeal: Appeal, pdf: bytes, actor: Actor) -> StoredFile | None:
    """Keep a PDF that `check_report` has passed."""
    return issued_pdfs.keep_sealed(_CODE, appeal, pdf, key=appeal.case.key, purpose=_CODE, actor=actor)


def read_report(appeal: Appeal, stored: StoredFile, *, actor: Actor) -> bytes:
    """The PDF; who read it is written down. Raises CaseKeyErased, Discarded, ContentChanged."""
    content = issued_pdfs.unsealed(stored)
    note_look(appeal.case, purpose="答申書の閲覧", actor=actor)
    return content
