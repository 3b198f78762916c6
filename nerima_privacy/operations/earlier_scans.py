"""An upgrade step that flags scans read by releases up to 0.5.0, which did not suggest redacting seals
or signatures.
"""

import json

from django.db import transaction

from disclosures.models import OriginalPage, Reading
from nerima_core.files import issued_pdfs
from nerima_core.files.models import StoredFile
from nerima_core.history import bulk
from nerima_core.history.write_context import SYSTEM

NOTE = "以前の版で読み取ったため、印影と署名は候補になっていません。「文字を再読取り」を押してください。"


@transaction.atomic
def mark_unread() -> None:
    """Mark as unread the scanned pages of open requests that an earlier release read without looking for seals.

    The redaction editor then shows a note on each page, and one button rereads the document. Marks, checks and approved
    copies are unchanged.
    """
    scans = OriginalPage.objects.filter(reading=Reading.OCR, original__is_removed=False, case__closed_on=None)
    scans = scans.filter(case__erased_on=None).select_related("case__key")
    for stored in StoredFile.objects.filter(pk__in=scans.values("text_file")):
        texts = json.loads(issued_pdfs.decrypted_content(stored))
        pages = [page for page in scans.filter(text_file=stored) if "unread" not in texts[str(page.pk)]]
        for page in pages:
            page.reading = Reading.UNREAD
            page.seal(reading_note=NOTE)
        bulk.save_all_as(pages, SYSTEM, action="read_originals")
