"""Makes a safe copy of a PDF that contains only what a reader sees.

A page whose own content hides something becomes an image. Hidden layers and attachments are just left out.
"""

from collections.abc import Sequence
from io import BytesIO
from pathlib import Path

import pikepdf
from PIL import Image

from nerima_core.files.gate.findings import Concealed, Concealment, pages_to_rasterize
from nerima_core.files.gate.pdf_attachments import drop_embedded_files
from nerima_core.files.gate.pdf_fonts import trim_fonts
from nerima_core.files.redaction.canvas import drop_font_bitmaps
from nerima_core.files.redaction.covering import Sheet
from nerima_core.files.redaction.flattening import flatten, reject_see_through, reject_unapplied_redactions
from nerima_core.files.redaction.interpreter import Painting
from nerima_core.printing.uploads.pages import to_bytes


def make_copy(name: str, content: bytes, shown: bytes, findings: Sequence[Concealed], folder: Path) -> bytes:
    """Return a copy of the PDF without its hidden content, in which pages with covered or invisible content are images.

    If the PDF could not be examined, all pages are. `content` is the upload and `shown` its pages as a reader sees
    them. Raises FileRefused if no safe copy can be made, as when an image would leak too.
    """
    with pikepdf.open(BytesIO(content)) as original:
        reject_unapplied_redactions(name, original)
    reject_see_through(name, _pages_with(Concealment.UNEVEN_BAR, findings))
    with pikepdf.open(BytesIO(shown)) as copy:
        numbers = _pages_to_flatten(findings, len(copy.pages))
        if not numbers:
            return _trimmed(copy)
        source = folder / "concealing.pdf"
        _save_only(copy, numbers, source)
        flattened = flatten(name, source, folder, colour=True, is_limited=True, allows_shades=True)
        with pikepdf.open(flattened.pdf) as pictures:
            _erase_traces(pictures, shown, pages_to_rasterize(findings))
            for number in numbers:
                _replace(copy, copy.pages[number - 1], pictures, pictures.pages[number - 1])
            return _trimmed(copy)


def _trimmed(copy: pikepdf.Pdf) -> bytes:
    # Saving first drops what only the replaced pages had.
    with pikepdf.open(BytesIO(to_bytes(copy))) as remaining:
        drop_embedded_files(remaining)
        trim_fonts(remaining)
        return to_bytes(remaining)


def _pages_to_flatten(findings: Sequence[Concealed], count: int) -> list[int]:
    if any(finding.kind == Concealment.UNEXAMINED for finding in findings):
        return list(range(1, count + 1))
    return pages_to_rasterize(findings)


def _pages_with(kind: Concealment, findings: Sequence[Concealed]) -> list[int]:
    return sorted({finding.page for finding in findings if finding.page and finding.kind == kind})


def _erase_traces(pictures: pikepdf.Pdf, shown: bytes, numbers: list[int]) -> None:
    """Erase the traces of hidden text from the images of the pages `numbers`.

    An image retains a name that has nearly the background's colour, and nobody looks at the copy before it is sent out.
    """
    with pikepdf.open(BytesIO(shown)) as drawn:
        drop_font_bitmaps(drawn)
        for number in numbers:
            page = drawn.pages[number - 1]
            (stream,) = pictures.pages[number - 1].Resources.XObject.as_dict().values()
            picture = Image.open(BytesIO(stream.read_raw_bytes()))
            erased = picture.copy()
            Sheet(number, page, Painting.of(page, drawn, {})).erase_traces(erased)
            if erased.tobytes() != picture.tobytes():
                jpeg = BytesIO()
                erased.save(jpeg, "JPEG")
                stream.write(jpeg.getvalue(), filter=pikepdf.Name.DCTDecode)


def _save_only(pdf: pikepdf.Pdf, numbers: list[int], path: Path) -> None:
    """Save only the pages `numbers` of the PDF to `path`.

    Tiny blank pages take the place of those in between, so that an error message gives the original page number.
    """
    with pikepdf.new() as chosen:
        for number in range(1, max(numbers) + 1):
            if number in numbers:
                chosen.pages.append(pdf.pages[number - 1])
            else:
                chosen.add_blank_page(page_size=(20, 20))
        chosen.save(path)


def _replace(pdf: pikepdf.Pdf, page: pikepdf.Page, pictures: pikepdf.Pdf, picture: pikepdf.Page) -> None:
    """Replace the content of `page` with that of the image page `picture`.

    The page object is rewritten in place, because a link from another page would keep a replaced object in the file.
    """
    for key in set(page.obj.keys()) - {"/Type", "/Parent", "/UserUnit"}:
        del page.obj[key]
    for key in ("/MediaBox", "/Resources", "/Contents"):
        page.obj[key] = pdf.copy_foreign(pictures.make_indirect(picture.obj[key]))
