"""墨塗りの検査: whether a PDF that is about to be handed out still holds what its black boxes hide.

`examine` puts together what the pages paint and nobody sees (`covering`, from `visibility`), texts that
stand for it (`telling`), what lies around the pages (`parts`) and every other object (`accounting`).
It changes nothing in the file: whoever finds something makes the copy anew.
"""

import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from io import BytesIO
from pathlib import Path

import pikepdf
from django.db import DatabaseError
from PIL import UnidentifiedImageError

from nerima_core.common import temp_files
from nerima_core.files.errors import BrokenFile, LockedFile, NeedsPassword, TooIntricate, TooManyPages
from nerima_core.files.examining import MAX_PAGES
from nerima_core.files.redaction.apart import Ended, Report, apart
from nerima_core.files.redaction.canvas import drop_font_bitmaps
from nerima_core.files.redaction.covering import Sheet
from nerima_core.files.redaction.findings import Finding, Hidden
from nerima_core.files.redaction.glyphs import Font
from nerima_core.files.redaction.interpreter import Painting
from nerima_core.files.redaction.parts import in_document
from nerima_core.files.redaction.telling import unshown
from nerima_core.files.redaction.translucency import see_through_pages
from nerima_core.files.redaction.unused_objects import unshown_content_findings
from nerima_core.printing import document_info

_SECONDS = 50  # the server takes a request for a dead one soon after
_PAGES_A_SECOND = 2  # of a longer file, which only the command reads
_MOST_PAGES_A_SECOND = 10
_JOB_FACTOR = 10  # nobody waits for a job, and it gives way to the pages
# What the readers say of a page that they cannot make sense of.
UNREADABLE = (
    pikepdf.PdfError,
    subprocess.CalledProcessError,
    ArithmeticError,
    AssertionError,
    AttributeError,
    LookupError,
    UnidentifiedImageError,
    RecursionError,
    TypeError,
    ValueError,
)


def examine(
    name: str, content: bytes, most_pages: int = MAX_PAGES, *, seconds: int = 0, progress: Report | None = None
) -> list[Finding]:
    """What could be lifted off, read or restored in the PDF `content`, in the order of its pages; none: fit to go out.

    `name` is how messages call it; `seconds` is a shorter time limit; `progress` is that of a job. Raises LockedFile,
    BrokenFile, TooManyPages (more than `most_pages`), TooIntricate: what cannot be read to the end is not let out.
    """
    # The folder is made here, so that it goes also when the check is killed.
    with opened(name, BytesIO(content), most_pages) as pdf, temp_files.folder() as folder:
        if seconds and len(pdf.pages) > seconds * _MOST_PAGES_A_SECOND:
            raise TooIntricate(name)  # trying would only keep a web process from the pages
        limit = max(_SECONDS, len(pdf.pages) // _PAGES_A_SECOND) * (_JOB_FACTOR if progress else 1)
        work = partial(findings_in, pdf, content, folder=str(folder), publisher=_publisher(pdf))
        try:
            found = apart(work, min(seconds or limit, limit), progress)
        except Ended:
            raise TooIntricate(name) from None
    if found is None:
        raise BrokenFile(name)
    return found


@contextmanager
def opened(
    name: str, source: BytesIO | Path, most_pages: int, *, takes_restricted: bool = False
) -> Iterator[pikepdf.Pdf]:
    """The PDF, read strictly. Raises LockedFile, BrokenFile, TooManyPages.

    `takes_restricted`: also an encrypted one that opens without a password.
    """
    try:
        with pikepdf.open(source, attempt_recovery=False) as pdf:
            if pdf.is_encrypted and not takes_restricted:
                raise LockedFile(name)
            if not pdf.pages:
                raise BrokenFile(name)
            if len(pdf.pages) > most_pages:
                raise TooManyPages(name, len(pdf.pages), most_pages)
            yield pdf
    except pikepdf.PasswordError:
        raise (NeedsPassword if takes_restricted else LockedFile)(name) from None
    except UNREADABLE:
        raise BrokenFile(name) from None


def _publisher(pdf: pikepdf.Pdf) -> str:
    """The municipality, which our own PDFs name as their author, and which is no person.

    Read before the fork, and for a PDF of this program alone: the command checks other files without a database.
    """
    info = pdf.trailer.get("/Info")
    if isinstance(info, pikepdf.Dictionary) and str(info.get("/Creator", "")) == document_info.PROGRAM:
        with suppress(DatabaseError):
            return document_info.current().author
    return ""


def findings_in(
    pdf: pikepdf.Pdf, content: bytes, report: Report, folder: str | None = None, publisher: str = ""
) -> list[Finding] | None:
    """All that is found, in this process and without limits; None when something cannot be read."""
    found: list[Finding] = []
    words = []
    try:
        fonts: dict[object, Font] = {}
        with pikepdf.open(BytesIO(content)) as drawn:  # takes the variants, which `pdf` must not account for
            drop_font_bitmaps(drawn)
            for number, page in enumerate(list(drawn.pages), start=1):
                sheet = Sheet(number, page, Painting.of(page, drawn, fonts))
                found += sheet.findings()
                words.append(sheet.text)
                report(number, len(pdf.pages))
        shown = "".join(words)
        found = sorted([*found, *_see_through(content, folder)], key=lambda finding: finding.page or 0)
        return [
            *found,
            *unshown(pdf, shown),
            *in_document(pdf, content, shown, publisher),
            *unshown_content_findings(pdf, shown),
        ]
    except UNREADABLE:
        return None


def _see_through(content: bytes, within: str | None) -> list[Finding]:
    with tempfile.TemporaryDirectory(dir=within) if within else temp_files.folder() as folder:
        pages = list(see_through_pages(content, Path(folder), only_translucent=True))
    return [Finding(Hidden.SEE_THROUGH, "墨塗りが透けています。不透明な黒で塗り直してください", page) for page in pages]
