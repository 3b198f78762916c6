"""墨塗り: burning in and comparing against pdftoppm, with size and memory.

Whole processes on both sides, start-up included. Ours calls `burn`.
"""

import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import TYPE_CHECKING

from nerima_core.files.blackout import copies, originals
from nerima_core.files.blackout.geometry import Box
from nerima_core.files.kinds import MEGABYTE
from nerima_privacy.bench.processes import MANAGE, Usage, usage
from nerima_privacy.bench.timing import MEGABYTES, Line, line

if TYPE_CHECKING:
    from nerima_privacy.bench.rows import BenchWard

TO_PDFTOPPM, TO_FEW_PAGES = 2.0, 1.1
CHECK_TO_PDFTOPPM = 1.0
MOST_MEGABYTES = 5
BOXES = [Box(80, top, 240, top + 12) for top in range(100, 700, 60)]


def burn_lines(ward: "BenchWard") -> Iterator[Line]:
    """Ten boxes on each page, which is compared with its original to choose its tone."""
    from nerima_core.files.redaction.flattening import PDFTOPPM
    from nerima_privacy.bench.redaction import FEW_PAGES, PAGES, document

    few, many = (1, 2) if ward.most_rounds == 1 else (FEW_PAGES, PAGES)
    with tempfile.TemporaryDirectory(prefix="bench-") as folder:
        source, copy, used = Path(folder) / "source.pdf", Path(folder) / "copy.pdf", {}
        for pages in (few, many):
            source.write_bytes(document(pages))
            used[pages] = _run_burn(source, copy)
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


def burn(source: Path, copy: Path) -> None:
    """All pages of the file."""
    copy.write_bytes(burnt(source.read_bytes(), BOXES))


def burnt(content: bytes, boxes: list[Box]) -> bytes:
    def original() -> bytes:
        return content

    numbers = range(1, len(originals.page_sizes(content)) + 1)
    return copies.burn([copies.Sheet(original, number, 0, boxes) for number in numbers])


def _run_burn(*paths: Path) -> Usage:
    names = list(map(str, paths))
    call = f"from pathlib import Path; from nerima_privacy.bench import blackout; blackout.burn(*map(Path, {names}))"
    return usage([*MANAGE, "shell", "--no-imports", "--command", call])
