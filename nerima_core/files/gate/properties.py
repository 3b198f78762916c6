"""Takes the document properties, such as the author's name, out of a PDF or workbook that residents get."""

from io import BytesIO

import pikepdf

from nerima_core.files.gate.services import REQUEST_SECONDS
from nerima_core.files.gate.workbook_names import without_names
from nerima_core.files.kinds import FileType
from nerima_core.files.models import StoredFile
from nerima_core.files.redaction import objects
from nerima_core.files.redaction.apart import Ended, apart
from nerima_core.files.services import content_of
from nerima_core.history.errors import DomainError
from nerima_core.printing import pdf_cache
from nerima_core.printing.uploads.pages import to_bytes

# XMP metadata, the editing program's private data, and the validation data of signatures.
_PDF_KEYS = {"/Metadata", "/PieceInfo", "/Perms", "/DSS"}


class UnreadableFile(DomainError):
    """Raised when a file's document properties cannot be removed, so that it must not be published."""

    template = (
        "「{}」から作成者などの情報を削除できないため、公表できません。ファイルを作成し直して、差し替えてください。"
    )


def without_properties(stored: StoredFile) -> bytes:
    """Return the PDF or workbook without its document properties and authors' names, as the same bytes each time.

    Raises UnreadableFile, and whatever `content_of` raises for a missing or damaged file.
    """
    content = content_of(stored)  # first, so that the cache does not serve a file that is gone
    key = pdf_cache.key_of(["without properties and names", stored.digest])
    stripped = pdf_cache.find(key)
    if stripped is None:
        strip = without_names if stored.type == FileType.XLSX else _strip_pdf
        try:
            stripped = apart(lambda report: strip(content), REQUEST_SECONDS)
        except Ended:
            raise UnreadableFile(stored.name) from None
        pdf_cache.keep(key, stripped)
    return stripped


def _strip_pdf(content: bytes) -> bytes:
    with pikepdf.open(BytesIO(content)) as pdf:
        del pdf.docinfo
        for item in list(objects.dictionaries(pdf)):
            for key in _PDF_KEYS & item.keys():
                del item[key]
            # /T names an annotation's author, but a form field itself.
            if "/Rect" in item and "/T" in item and item.get("/Subtype") != "/Widget":
                del item.T
            # A signature names its signer, and readers would call it broken in the rewritten file.
            if objects.is_dictionary(item.get("/V")) and "/ByteRange" in item.V:
                del item.V
        return to_bytes(pdf)
