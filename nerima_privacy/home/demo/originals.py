"""A sample original document for the redaction step (写しの作成). Its two pages have a text layer, so need no OCR."""

from datetime import date

from django.template.loader import render_to_string

from disclosures.models import Document
from disclosures.redaction.services.originals import attach_original
from disclosures.redaction.services.suggestions import read_waiting_pages
from nerima_core.history.write_context import SYSTEM
from nerima_core.printing.pdf import fonts

_STYLE = """
@page { size: A4; margin: 18mm }
body { font: 13pt/2.3 "BIZ UDMincho", serif }
h1 { margin: 0 0 4mm; font-size: 18pt; font-weight: normal; text-align: center; break-before: page }
table { width: 100%; border-collapse: collapse }
th, td { padding: 1mm 3mm; border: 1px solid; font-weight: normal; text-align: left }
th { width: 22mm; white-space: nowrap }
"""


def sample_record(requester: str, day: date) -> bytes:
    """Return the PDF of a sample consultation record about `requester`."""
    from weasyprint import CSS, HTML

    html = render_to_string("home/sample_record.html", {"requester": requester, "day": day})
    return bytes(HTML(string=html).write_pdf(stylesheets=[CSS(string=_STYLE)], font_config=fonts()))


def attach_sample_original(document: Document, requester: str, day: date) -> None:
    """Attach the sample PDF to `document` as its original, and read its text.

    The redaction suggestions are left for the demo's visitor to review.
    """
    attach_original(document, name="見本：相談記録.pdf", content=sample_record(requester, day), actor=SYSTEM)
    read_waiting_pages(document, lambda done, total: None)
