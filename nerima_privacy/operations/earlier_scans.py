"""Releases up to 0.5.0 read a scan without looking for seals and signatures, so none of them is suggested there."""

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
    """Those of open requests. The editor then says so on each, and one press reads a document's again.

    Marks, checks and approved copies stay as they are.
    """
    scans = OriginalPage.objects.filter(reading=Reading.OCR, original__is_removed=False, case__closed_on=None)
    scans = scans.filter(case__erased_on=None).select_related("case__key")
    for stored in StoredFile.objects.filter(pk__in=scans.values("text_file")):
        texts = json.loads(issued_pdfs.unsealed(stored))
        pages = [page for page in scans.filter(text_file=stored) if "unread" not in texts[str(page.pk)]]
        for page in pages:
            page.reading = Reading.UNREAD
            page.seal(reading_note=NOTE)
        bulk.save_all_as(pages, SYSTEM, action="read_originals")
