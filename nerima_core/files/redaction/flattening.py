"""Makes the copy to hand out (交付用の写し): a new PDF with an image of each page as it is seen, and nothing else."""

import subprocess
import tempfile
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import pikepdf

from nerima_core.files.errors import BrokenFile, FileRefused, TooIntricate
from nerima_core.files.examining import MAX_PAGES
from nerima_core.files.redaction import translucency, unused_objects
from nerima_core.files.redaction.apart import Ended, Report, apart
from nerima_core.files.redaction.examination import UNREADABLE, opened
from nerima_core.files.redaction_engine.picture_pdf import DPI, as_g4, write_pdf
from nerima_core.files.redaction_engine.sources import PdfSource

PDFTOPPM = ("pdftoppm", "-r", str(DPI), "-cropbox", "-jpeg", "-jpegopt", "quality=75", "-progress")
_SECONDS, _SECONDS_A_PAGE = 60, 5
_LONGEST = 3400  # points: A0


class UnsafeRedaction(FileRefused):
    """Raised when the image of a page would show what was meant to be redacted."""


@dataclass(frozen=True)
class Copy:
    """The paths of an image-only copy of a PDF and of its page images, in a folder that the caller owns."""

    pdf: Path
    pages: Sequence[Path]


def flatten(
    name: str,
    source: Path,
    folder: Path,
    *,
    colour: bool = False,
    mono: bool = False,
    progress: Callable[[int, int], None] | None = None,
    is_limited: bool = False,
    allows_shades: bool = False,
) -> Copy:
    """Make an image-only copy of the PDF `source` in the empty `folder`, and verify it.

    Its pages are JPEG in grey or in `colour`, or with `mono` black and white in CCITT G4.
    `is_limited` says that the caller already runs in a resource-limited process, which cannot start another.
    With `allows_shades`, shading behind readable letters is not taken for a see-through redaction box (JPEG only).
    Raises UnsafeRedaction, LockedFile, BrokenFile, TooManyPages or TooIntricate.
    """
    with opened(name, source, MAX_PAGES) as pdf:
        count = len(pdf.pages)
        reject_unapplied_redactions(name, pdf)
        if any(abs(float(side)) > _LONGEST for page in pdf.pages for side in page.mediabox):
            raise TooIntricate(name)
        with source.open("rb") as file:
            sheets = PdfSource(name, pdf, file)
            sizes = [sheets.size(number) if mono else None for number in range(1, count + 1)]
    work = partial(_make_mono, source, folder) if mono else partial(_make, source, folder, colour, allows_shades)
    try:
        if is_limited:
            see_through = work(lambda done, total: None)
        else:
            see_through = apart(work, _SECONDS + _SECONDS_A_PAGE * count, progress)
    except Ended:
        raise TooIntricate(name) from None
    pages = sorted(folder.glob("page-*"))
    if see_through is None or len(pages) != count:
        raise BrokenFile(name)
    reject_see_through(name, see_through)
    with (folder / "copy.pdf").open("wb") as out:
        write_pdf(out, zip(map(Path.read_bytes, pages), sizes, strict=True), count)
    with opened(name, folder / "copy.pdf", MAX_PAGES) as copy:
        if len(copy.pages) != count or any(unused_objects.unshown_content_findings(copy, "")):
            raise BrokenFile(name)
    return Copy(folder / "copy.pdf", pages)


def reject_unapplied_redactions(name: str, pdf: pikepdf.Pdf) -> None:
    """Raise UnsafeRedaction if the PDF has a redaction that was marked but not applied."""
    _refuse(name, "墨塗りの指定が確定していません", "墨塗りを適用して保存", _marked(pdf))


def reject_see_through(name: str, pages: Sequence[int]) -> None:
    """Raise UnsafeRedaction if `pages`, the numbers of the pages with see-through redaction boxes, is not empty."""
    _refuse(name, "墨塗りが透けています", "不透明な黒で塗り直", pages)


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


def _make(source: Path, folder: Path, colour: bool, allows_shades: bool, report: Report) -> list[int] | None:
    """Render a PDF's pages as JPEG files in `folder`, and meanwhile look for see-through redaction boxes.

    Return the numbers of the pages that have any, or None if the file is unreadable.
    """
    command = [*PDFTOPPM, *([] if colour else ["-gray"]), str(source), str(folder / "page")]
    with (
        tempfile.TemporaryDirectory(dir=folder) as scratch,
        (Path(scratch) / "progress").open("w") as log,
        subprocess.Popen(command, stderr=log) as drawing,  # noqa: S603
    ):
        try:
            see_through = list(translucency.see_through_pages(source, Path(scratch), allows_shades=allows_shades))
        except UNREADABLE:
            drawing.kill()
            return None
        while True:
            try:
                return None if drawing.wait(0.5) else see_through
            except subprocess.TimeoutExpired:
                _report_last(Path(log.name), report)


def _make_mono(source: Path, folder: Path, report: Report) -> list[int] | None:
    """Render a PDF's pages as black-and-white CCITT G4 files in `folder`, as the redaction engine does.

    Return the numbers of the pages with see-through redaction boxes, or None if the file is unreadable.
    """
    try:
        with tempfile.TemporaryDirectory(dir=folder) as scratch:
            see_through = list(translucency.see_through_pages(source, Path(scratch)))
        with pikepdf.open(source) as pdf, source.open("rb") as file:
            pages = PdfSource("", pdf, file)
            for number, page in enumerate(pages.draw(range(1, pages.count + 1), DPI, colour=False), 1):
                (folder / f"page-{number:05}.tif").write_bytes(as_g4(page))
                report(number, pages.count)
    except (*UNREADABLE, FileRefused):
        return None
    return see_through


def _report_last(log: Path, report: Report) -> None:
    """Report the latest progress in pdftoppm's log, which has a line "page last file" per page among its warnings."""
    for line in reversed(log.read_text(errors="replace").splitlines()):
        done, total, *_ = [*line.split(), "", ""]
        if done.isdecimal() and total.isdecimal():
            report(int(done), int(total))
            return
