"""Benchmarks redaction (墨塗り): burning in against pdftoppm, with size and memory, and reading a scan against plain
OCR.

Both sides are measured as whole processes, including startup. The child processes call `burn`, `read` and `bare_ocr`.
"""

import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING

from nerima_core.files.kinds import MEGABYTE
from nerima_core.files.redaction_engine import burn_in, originals, page_reader
from nerima_core.files.redaction_engine.geometry import Box
from nerima_privacy.bench.processes import MANAGE, Usage, usage
from nerima_privacy.bench.timing import MEGABYTES, Line, line

if TYPE_CHECKING:
    from nerima_privacy.bench.rows import BenchWard

TO_PDFTOPPM, TO_FEW_PAGES, TO_OCR = 2.0, 1.1, 1.3
CHECK_TO_PDFTOPPM = 1.0
MOST_MEGABYTES = 5
SCANS = 3
BOXES = [Box(80, top, 240, top + 12) for top in range(100, 700, 60)]


def burn_lines(ward: BenchWard) -> Iterator[Line]:
    """Yield benchmark results for painting redactions into a PDF: time, file size, memory, and time to check the copy.

    Each page gets ten boxes, and is compared with its original to choose its tone.
    """
    from nerima_core.files.redaction.flattening import PDFTOPPM
    from nerima_privacy.bench.redaction import FEW_PAGES, PAGES, document

    few, many = (1, 2) if ward.most_rounds == 1 else (FEW_PAGES, PAGES)
    with tempfile.TemporaryDirectory(prefix="bench-") as folder:
        source, copy, used = Path(folder) / "source.pdf", Path(folder) / "copy.pdf", {}
        for pages in (few, many):
            source.write_bytes(document(pages))
            used[pages] = _run("burn", source, copy)
        quiet = [word for word in PDFTOPPM if word != "-progress"]
        floor = [usage([*quiet, "-gray", str(source), f"{folder}/page"]).milliseconds]
        check, size = usage([*MANAGE, "redaction_check", str(copy)]), copy.stat().st_size / MEGABYTE
    name = f"墨塗りの焼き込み（{many}ページ）"
    yield line(f"{name}／素のpdftoppm", [used[many].milliseconds], floor, target=TO_PDFTOPPM)
    yield line(f"{name}：写しの容量／{MOST_MEGABYTES}MB", [size], [MOST_MEGABYTES], target=1.0, unit=MEGABYTES)
    memory = [used[many].megabytes], [used[few].megabytes]
    yield line(f"{name}：メモリーの最大／{few}ページ", *memory, target=TO_FEW_PAGES, unit=MEGABYTES)
    yield line(
        f"焼き込んだ写しの検査（{many}ページ）／素のpdftoppm", [check.milliseconds], floor, target=CHECK_TO_PDFTOPPM
    )


def reading_lines(ward: BenchWard) -> Iterator[Line]:
    """Yield a benchmark line that compares reading a scanned page with plain OCR, if the `suggest` extra is installed.

    The plain OCR uses the same models and settings, and is given ready-made images.
    """
    from nerima_privacy.bench.redaction import document

    if not page_reader.has_ocr():
        return
    count = 1 if ward.most_rounds == 1 else SCANS
    with tempfile.TemporaryDirectory(prefix="bench-") as folder:
        scan, pictures = Path(folder) / "scan.pdf", [Path(folder) / f"{number}.png" for number in range(count)]
        scan.write_bytes(burnt(document(count), []))
        for path, png in zip(
            pictures, originals.pictures(scan.read_bytes(), range(1, count + 1), dpi=200), strict=True
        ):
            path.write_bytes(png)
        ours, floor = _run("read", scan), _run("bare_ocr", *pictures)
    times = [ours.milliseconds / count], [floor.milliseconds / count]
    yield line("スキャンした1ページの読み取り／素のOCR", *times, target=TO_OCR)


def burn(source: Path, copy: Path) -> None:
    """Burn the benchmark's redaction boxes into every page of the PDF `source`, and write the result to `copy`."""
    copy.write_bytes(burnt(source.read_bytes(), BOXES))


def read(scan: Path) -> None:
    """Read the text of every page of the scanned PDF. Raises RuntimeError if a page yields none."""
    content = scan.read_bytes()
    pages = page_reader.read_pages(content, range(1, len(originals.page_sizes(content)) + 1))
    if not all(page.characters for page in pages):
        raise RuntimeError("a page of the bench's scan was not read")


def bare_ocr(*pictures: Path) -> None:
    """Run RapidOCR directly on the images as a baseline, detecting lines at about the application's scale."""
    from nerima_core.files.redaction_engine import ocr

    engine = ocr.engine()
    engine.cfg.Det.limit_side_len = 1280
    for path in pictures:
        engine(path)


def burnt(content: bytes, boxes: list[Box]) -> bytes:
    def original() -> bytes:
        return content

    numbers = range(1, len(originals.page_sizes(content)) + 1)
    return burn_in.burn([burn_in.Sheet(original, number, 0, boxes) for number in numbers])


def _run(function: str, *paths: Path) -> Usage:
    names = list(map(str, paths))
    call = f"from pathlib import Path; from {__name__} import {function}; {function}(*map(Path, {names}))"
    return usage([*MANAGE, "shell", "--no-imports", "--command", call])
