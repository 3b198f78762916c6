"""The PDF that the lines of 墨塗り work on."""

from nerima_core.printing import pdf
from nerima_privacy.bench.rows import FILLER

FEW_PAGES, PAGES = 10, 100


def document(pages: int) -> bytes:
    """A PDF of so many full pages of text."""
    sheets = [f'<article class="sheet"><p>{page}</p>{f"<p>{FILLER}</p>" * 2}</article>' for page in range(pages)]
    return pdf.lay_out(sheets, title="").document.write_pdf()
