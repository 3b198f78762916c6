"""Renders variants of a PDF page with Poppler. Nothing is written to disk."""

import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from io import BytesIO
from typing import Any, cast

import pikepdf
from pikepdf import Dictionary, Name
from PIL import Image

from nerima_core.files.redaction import objects
from nerima_core.files.redaction.findings import Box
from nerima_core.files.redaction.interpreter import Painting
from nerima_core.files.redaction.marks import Content, Segment
from nerima_core.files.redaction.rasters import Place

MARGIN = 15.0  # points (5 mm) around the page that are rendered too
_LONGEST = 2400  # the most pixels on the longer side at 100 dpi, however large the page is
_FAR = 100_000


def drop_font_bitmaps(pdf: pikepdf.Pdf) -> None:
    """Make poppler draw letters from their outlines, by renaming the index of each embedded font's bitmaps.

    Without anti-aliasing it prefers the bitmaps that ＭＳ 明朝 has for small sizes, and then draws no bold text.
    """
    for item in objects.dictionaries(pdf):
        program = item.get("/FontFile2")
        if not isinstance(program, pikepdf.Stream):
            continue
        data = program.read_bytes()
        directory_end = 12 + 16 * int.from_bytes(data[4:6])
        if b"EBLC" in data[:directory_end]:
            program.write(data.replace(b"EBLC", b"EBLX", 1))


@dataclass(frozen=True)
class Variant:
    """A way to render a PDF page with some runs of its drawing operators (`Segment`) replaced by others.

    If `is_bare`, only the replacements are painted, unclipped and opaque.
    """

    replaced: Mapping[Any, bytes] = field(default_factory=dict)
    is_bare: bool = False

    def operators(self, segment: Segment) -> bytes:
        """Return the PDF operators to render for `segment` in this variant: its replacement, or else its own.

        If `is_bare`, its own are only those that paint nothing.
        """
        return self.replaced.get(segment, segment.bare if self.is_bare else segment.drawn)


class Canvas:
    """The rendering area of a PDF page: the part `sheet`, such as what is visible of it, plus a margin.

    `dots` is the resolution in pixels per point.
    """

    def __init__(self, painting: Painting, sheet: Box, dpi: int = 100) -> None:
        self.painting, self.sheet, self.box = painting, sheet, sheet.grown(MARGIN)
        self._streams: list[pikepdf.Stream] = []
        self.dots = dpi * min(1 / 72, _LONGEST / 100 / self.box.longest)

    def place(self, box: Box) -> Place:
        """Convert a box in points to a pixel rectangle, clipped to the canvas and at least one pixel in size."""
        own, dots = self.box, self.dots
        left, top = round((max(box.x0, own.x0) - own.x0) * dots), round((own.y1 - min(box.y1, own.y1)) * dots)
        right, bottom = round((min(box.x1, own.x1) - own.x0) * dots), round((own.y1 - max(box.y0, own.y0)) * dots)
        return left, top, max(right, left + 1), max(bottom, top + 1)

    def box_at(self, place: Place) -> Box:
        """Convert a pixel rectangle on the canvas to a box in points."""
        left, top, right, bottom = (side / self.dots for side in place)
        return Box(self.box.x0 + left, self.box.y1 - bottom, self.box.x0 + right, self.box.y1 - top)

    def draw(self, variants: Sequence[Variant], *, smooth: bool = False) -> list[Image.Image]:
        """Render each variant of the page as a greyscale image, in one pdftoppm run. Raises CalledProcessError."""
        content = BytesIO()
        with pikepdf.new() as together:
            for variant in variants:
                together.pages.append(self._page(variant))
            together.save(content, compress_streams=False, stream_decode_level=pikepdf.StreamDecodeLevel.none)
        while self._streams:  # the document would keep every variant of every page in memory
            self._streams.pop().write(b"")
        aliasing = [] if smooth else ["-aa", "no", "-aaVector", "no"]
        command = ["pdftoppm", "-gray", "-r", str(self.dots * 72), *aliasing, "-"]
        done = subprocess.run(command, input=content.getvalue(), capture_output=True, check=True)  # noqa: S603
        size = len(done.stdout) // len(variants)
        return [Image.open(BytesIO(done.stdout[at : at + size])) for at in range(0, len(done.stdout), size)]

    def _page(self, variant: Variant) -> pikepdf.Page:
        pdf, sheet = self.painting.pdf, self.sheet
        operators, resources = self._content(self.painting.root, variant)
        clip = "" if variant.is_bare else f"{sheet.x0:f} {sheet.y0:f} {sheet.width:f} {sheet.height:f} re W n\n"
        page = pdf.add_blank_page()
        page.MediaBox = page.CropBox = list(self.box.sides)
        page.Rotate, page.Resources, page.Contents = 0, resources, pdf.make_stream(clip.encode() + operators)
        self._streams.append(cast(pikepdf.Stream, page.Contents))
        return page

    def _content(self, content: Content, variant: Variant) -> tuple[bytes, Dictionary]:
        resources = Dictionary(dict(content.resources.items()))
        resources.XObject = Dictionary(
            {
                name: self._form(one, variant) if isinstance(one, Content) else one
                for name, one in content.objects.items()
            }
        )
        return b"\n".join(map(variant.operators, content.segments)), resources

    def _form(self, content: Content, variant: Variant) -> pikepdf.Stream:
        operators, resources = self._content(content, variant)
        form = self.painting.pdf.make_stream(operators, Subtype=Name.Form, Resources=resources)
        form.BBox = [-_FAR, -_FAR, _FAR, _FAR]
        for key in ("/Matrix",) if variant.is_bare else ("/Matrix", "/BBox", "/Group"):
            if key in content.form:
                form[key] = content.form[key]
        self._streams.append(form)
        return form
