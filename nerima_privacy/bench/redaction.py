"""Benchmarks making the copy for release (交付用の写し) with `redaction_check --flatten`.

Its time is compared with pdftoppm alone, and its memory for 100 pages with that for 10.
"""

import tempfile
from collections.abc import Iterator
from pathlib import Path

from nerima_core.printing import pdf
from nerima_privacy.bench.processes import MANAGE, usage
from nerima_privacy.bench.rows import FILLER, BenchWard
from nerima_privacy.bench.timing import MEGABYTES, Line, line

FEW_PAGES, PAGES = 10, 100
TO_PDFTOPPM, TO_FEW_PAGES = 1.5, 1.1


def document(pages: int) -> bytes:
    """Return a PDF with the given number of full pages of text."""
    sheets = [f'<article class="sheet"><p>{page}</p>{f"<p>{FILLER}</p>" * 2}</article>' for page in range(pages)]
    return pdf.lay_out(sheets, title="").document.write_pdf()


def flatten_lines(ward: BenchWard) -> Iterator[Line]:
    """Yield benchmark lines for flattening a PDF: time against pdftoppm, and memory against a short PDF.

    Both sides are measured as whole processes, including startup.
    """
    from nerima_core.files.redaction.flattening import PDFTOPPM

    few, many = (1, 2) if ward.most_rounds == 1 else (FEW_PAGES, PAGES)
    with tempfile.TemporaryDirectory(prefix="bench-") as folder:
        used = {}
        for pages in (few, many):
            source = Path(folder) / f"{pages}.pdf"
            source.write_bytes(document(pages))
            used[pages] = usage([*MANAGE, "redaction_check", str(source), "--flatten", f"{source}.copy.pdf"])
        quiet = [word for word in PDFTOPPM if word != "-progress"]
        floor = usage([*quiet, "-gray", str(source), f"{folder}/page"])
    name = f"交付用の写し（{many}ページ）"
    yield line(f"{name}／素のpdftoppm", [used[many].milliseconds], [floor.milliseconds], target=TO_PDFTOPPM)
    memory = [used[many].megabytes], [used[few].megabytes]
    yield line(f"{name}：メモリーの最大／{few}ページ", *memory, target=TO_FEW_PAGES, unit=MEGABYTES)
