"""交付用の写し: a new PDF that holds a picture of each page as it is seen, and nothing else."""

import subprocess
import tempfile
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import BinaryIO

import pikepdf
from PIL import Image

from files.errors import BrokenFile, FileRefused, TooIntricate
from files.examining import MAX_PAGES
from files.redaction import accounting, translucency
from files.redaction.apart import Ended, Report, apart
from files.redaction.examination import UNREADABLE, opened

DOTS = 300  # an inch
PDFTOPPM = ("pdftoppm", "-r", str(DOTS), "-cropbox", "-jpeg", "-jpegopt", "quality=75", "-progress")
_SECONDS, _SECONDS_A_PAGE = 60, 5
_LONGEST = 3400  # points: A0


class UnsafeRedaction(FileRefused):
    """The picture of a page would show what was meant to be hidden."""


@dataclass(frozen=True)
class Copy:
    """The new PDF and the JPEG of each page, in a folder that the caller owns."""

    pdf: Path
    pages: Sequence[Path]


def flatten(
    name: str,
    source: Path,
    folder: Path,
    *,
    colour: bool = False,
    most_pages: int = MAX_PAGES,
    progress: Callable[[int, int], None] | None = None,
) -> Copy:
    """Make the copy of `source` in the empty `folder`, and check it. Raises UnsafeRedaction, and as `examine`."""
    with opened(name, source, most_pages) as pdf:
        count = len(pdf.pages)
        _refuse(name, "墨塗りの指定が確定していません", "墨塗りを適用して保存", _marked(pdf))
        if any(abs(float(side)) > _LONGEST for page in pdf.pages for side in page.mediabox):
            raise TooIntricate(name)
    try:
        see_through = apart(
            lambda report: _make(source, folder, colour, report), _SECONDS + _SECONDS_A_PAGE * count, progress
        )
    except Ended:
        raise TooIntricate(name) from None
    pages = sorted(folder.glob("page-*.jpg"))
    if see_through is None or len(pages) != count:
        raise BrokenFile(name)
    _refuse(name, "墨塗りが透けています", "不透明な黒で塗り直", see_through)
    with (folder / "copy.pdf").open("wb") as file:
        _write_pdf(file, pages)
    with opened(name, folder / "copy.pdf", most_pages) as copy:
        if len(copy.pages) != count or any(accounting.unaccounted(copy, "")):
            raise BrokenFile(name)
    return Copy(folder / "copy.pdf", pages)


def _marked(pdf: pikepdf.Pdf) -> list[int]:
    pages = enumerate(pdf.pages, 1)
    return [
        number for number, page in pages if any(one.get("/Subtype") == "/Redact" for one in page.obj.get("/Annots", []))
    ]


def _refuse(name: str, cause: str, remedy: str, pages: Sequence[int]) -> None:
    if pages:
        numbers = "、".join(map(str, pages[:20]))
        raise UnsafeRedaction(
            f"「{name}」は、{cause}（{numbers}ページ）。写しに内容が写るため、作成できません。"
            f"{remedy}してから、もう一度選択してください。"
        )


def _make(source: Path, folder: Path, colour: bool, report: Report) -> list[int] | None:
    """Draw the pages, and meanwhile look for see-through boxes; returns their pages, None for an unreadable file."""
    command = [*PDFTOPPM, *([] if colour else ["-gray"]), str(source), str(folder / "page")]
    with (
        tempfile.TemporaryDirectory(dir=folder) as scratch,
        (Path(scratch) / "progress").open("w") as log,
        subprocess.Popen(command, stderr=log) as drawing,  # noqa: S603
    ):
        try:
            see_through = list(translucency.see_through_pages(source, Path(scratch)))
        except UNREADABLE:
            drawing.kill()
            return None
        while True:
            try:
                return None if drawing.wait(0.5) else see_through
            except subprocess.TimeoutExpired:
                _report_last(Path(log.name), report)


def _report_last(log: Path, report: Report) -> None:
    """pdftoppm says "page last file" of each page, between its warnings."""
    for line in reversed(log.read_text(errors="replace").splitlines()):
        done, total, *_ = [*line.split(), "", ""]
        if done.isdecimal() and total.isdecimal():
            report(int(done), int(total))
            return


def _write_pdf(file: BinaryIO, pages: Sequence[Path]) -> None:
    """Page by page: a PDF library would keep all pictures in memory, and add objects of its own."""
    offsets: list[int] = []

    def add(dictionary: str, stream: bytes | None = None) -> None:
        offsets.append(file.tell())
        length = "" if stream is None else f"/Length {len(stream)}"
        file.write(f"{len(offsets)} 0 obj\n<<{dictionary}{length}>>\n".encode())
        file.write((b"" if stream is None else b"stream\n" + stream + b"\nendstream\n") + b"endobj\n")

    file.write(b"%PDF-1.4\n%\xe2\xe3\xcf\xd3\n")
    add("/Type/Catalog/Pages 2 0 R")
    add(f"/Type/Pages/Count {len(pages)}/Kids[{' '.join(f'{3 + 3 * place} 0 R' for place in range(len(pages)))}]")
    for path in pages:
        with Image.open(path) as picture:
            (columns, rows), space = picture.size, "DeviceGray" if picture.mode == "L" else "DeviceRGB"
        width, height, number = f"{columns * 72 / DOTS:.2f}", f"{rows * 72 / DOTS:.2f}", len(offsets) + 1
        add(
            f"/Type/Page/Parent 2 0 R/MediaBox[0 0 {width} {height}]/Contents {number + 1} 0 R"
            f"/Resources<</XObject<</Page {number + 2} 0 R>>>>"
        )
        add("", f"q {width} 0 0 {height} 0 0 cm /Page Do Q".encode())
        image = f"/Type/XObject/Subtype/Image/Width {columns}/Height {rows}/ColorSpace/{space}/BitsPerComponent 8"
        add(f"{image}/Filter/DCTDecode", path.read_bytes())
    start, size = file.tell(), len(offsets) + 1
    entries = "".join(f"{offset:010} 00000 n \n" for offset in offsets)
    file.write(f"xref\n0 {size}\n0000000000 65535 f \n{entries}".encode())
    file.write(f"trailer\n<</Size {size}/Root 1 0 R>>\nstartxref\n{start}\n%%EOF\n".encode())
