"""墨塗りの検査: whether a PDF that is about to be handed out still holds what its black boxes hide.

`examine` puts together what the pages paint and nobody sees (`covering`, from `painting` and `seeing`), texts that
stand for it (`telling`) and what lies in the document around the pages (`parts`). It changes nothing in the file:
whoever finds something makes the copy anew.
"""

import subprocess
from io import BytesIO

import pikepdf
from PIL import UnidentifiedImageError

from files.errors import BrokenFile, LockedFile, TooIntricate, TooManyPages
from files.examining import MAX_PAGES
from files.redaction.apart import Ended, apart
from files.redaction.covering import Sheet
from files.redaction.findings import Finding
from files.redaction.painting import pages_of
from files.redaction.parts import in_document
from files.redaction.telling import unshown

_SECONDS = 50  # the server takes a request for a dead one soon after
_PAGES_A_SECOND = 2  # of a longer file, which only the command reads
# What the readers say of a page that they cannot make sense of.
_UNREADABLE = (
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


def examine(name: str, content: bytes, most_pages: int = MAX_PAGES) -> list[Finding]:
    """What could be lifted off, read or restored in the PDF `content`, in the order of its pages; none: fit to go out.

    `name` is how messages call it. Raises LockedFile, BrokenFile, TooManyPages (more than `most_pages`), TooIntricate:
    what cannot be read to the end is not let out either.
    """
    try:
        with pikepdf.open(BytesIO(content), attempt_recovery=False) as pdf:
            if pdf.is_encrypted:
                raise LockedFile(name)
            if not pdf.pages:
                raise BrokenFile(name)
            if len(pdf.pages) > most_pages:
                raise TooManyPages(name, len(pdf.pages), most_pages)
            found = apart(lambda: _findings(pdf, content), max(_SECONDS, len(pdf.pages) // _PAGES_A_SECOND))
    except pikepdf.PasswordError:
        raise LockedFile(name) from None
    except _UNREADABLE:
        raise BrokenFile(name) from None
    except Ended:
        raise TooIntricate(name) from None
    if found is None:
        raise BrokenFile(name)
    return found


def _findings(pdf: pikepdf.Pdf, content: bytes) -> list[Finding] | None:
    """All that is found; None when something cannot be read."""
    found: list[Finding] = []
    words = []
    try:
        for number, (page, painted) in enumerate(zip(pdf.pages, pages_of(content), strict=True), start=1):
            sheet = Sheet(number, page, painted)
            found += sheet.findings()
            words.append(sheet.text)
        return [*found, *unshown(pdf, "".join(words)), *in_document(pdf, content)]
    except _UNREADABLE:
        return None
