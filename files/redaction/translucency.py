"""Boxes that a picture of the page would see through: translucent ones, and dark ones with darker letters on them."""

import subprocess
from collections.abc import Iterator
from io import BytesIO
from pathlib import Path
from typing import Any

import pikepdf
from PIL import Image, ImageChops, ImageFilter

from files.redaction import objects
from files.redaction.rasters import at_least, edges
from printing.uploads.margins import grey_pictures

_DOTS = 50  # an inch
_CELL = 4  # dots, 2 mm: what is smaller is no box
_DARK = 80  # of 255: a box that is meant to hide
_TINT = 215  # a lighter one is the shading of a table
_SHADE = 140
_WHITE = 250
_PICTURE = 224  # what stands for a picture: no box, and not white, on which a multiplied box would look opaque
_READABLE = 60  # letters that are so much lighter than their ground are meant to be read
_DETAIL = 0.45  # of the dots of a letter's square are edges: more than crossing or double rules have
_WRITING = ("Tj", "TJ", "'", '"')
_FILLING = "f F f* B B* b b* S s sh Do BI ID EI"
_STRETCH = 10  # pages a process


def see_through_pages(source: Path | bytes, folder: Path, *, only_translucent: bool = False) -> Iterator[int]:
    """The numbers of the pages with such a box; `folder` takes the variants of the file that are drawn.

    With `only_translucent`, a file without any transparency is not drawn at all, and a light shade on which
    letters are read as usual is no box.
    """
    with _open(source) as pdf:
        count = len(pdf.pages)
        if not any(_may_have_box(page) for page in pdf.pages) or (only_translucent and not _has_transparency(source)):
            return
        _blank_images(pdf)
        pdf.save(folder / "words.pdf", compress_streams=False)
        _remove_words(pdf)
        pdf.save(folder / "ground.pdf", compress_streams=False)
    variants = ["words.pdf", "ground.pdf"]
    for name in list(variants):
        with pikepdf.open(folder / name) as pdf:
            if _make_opaque(pdf):
                pdf.save(folder / f"opaque-{name}", compress_streams=False)
                variants.append(f"opaque-{name}")
    for first in range(1, count + 1, _STRETCH):
        drawings = [_draw(folder / name, first, min(count, first + _STRETCH - 1)) for name in variants]
        for number, (words, ground, *opaque) in enumerate(zip(*drawings, strict=True), first):
            is_dark = _sees_through(
                words, ground, opaque[-1] if opaque else ground, _SHADE if only_translucent else _TINT
            )
            if is_dark or (opaque and _is_whited_out(words, ground, *opaque)):
                yield number


def _open(source: Path | bytes) -> pikepdf.Pdf:
    return pikepdf.open(BytesIO(source) if isinstance(source, bytes) else source)


def _has_transparency(source: Path | bytes) -> bool:
    with _open(source) as pdf:
        return _make_opaque(pdf)


def _is_whited_out(words: Image.Image, ground: Image.Image, opaque_words: Image.Image, opaque: Image.Image) -> bool:
    """Whether letters or their outlines show faintly through white that would hide them if it were opaque."""
    faint = ImageChops.difference(words, ground).point(lambda value: 255 * (0 < value < 2 * _READABLE))
    hidden = ImageChops.darker(opaque_words, opaque).point(lambda value: 255 * (value >= _WHITE))
    paths = ImageChops.darker(ImageChops.difference(ground, opaque), hidden)
    detail = edges(paths.point(lambda value: value * (value < 2 * _READABLE)), 2).filter(ImageFilter.BoxBlur(4))
    return bool(ImageChops.darker(faint, hidden).getbbox() or at_least(detail, 255 * _DETAIL).getbbox())


def _may_have_box(page: pikepdf.Page) -> bool:
    return "/Annots" in page.obj or bool(pikepdf.parse_content_stream(page, _FILLING))


def _sees_through(words: Image.Image, ground: Image.Image, opaque: Image.Image, lightest: int) -> bool:
    boxes = ImageChops.darker(_under(opaque, _DARK), _under(ground, lightest))
    cells = boxes.reduce(_CELL // 2).point(lambda value: 255 * (value == 255)).filter(ImageFilter.MinFilter(3))
    if cells.getbbox() is None:
        return False
    inside = cells.resize(boxes.size, Image.Resampling.NEAREST)
    is_translucent = ImageChops.difference(ground, opaque)
    readable = ImageChops.subtract(words, ground).point(lambda value: 255 * (value >= _READABLE))
    faint = ImageChops.subtract(ImageChops.difference(words, ground), readable)
    return ImageChops.darker(inside, ImageChops.lighter(is_translucent, faint)).getbbox() is not None


def _under(drawing: Image.Image, limit: int) -> Image.Image:
    return drawing.point(lambda value: 255 * (value < limit))


def _blank_images(pdf: pikepdf.Pdf) -> None:
    """A photograph's dark parts are no box. An image that is translucent all over stays: it may be one."""
    images = [item for item in pdf.objects if isinstance(item, pikepdf.Stream) and item.get("/Subtype") == "/Image"]
    masks = objects.masks_of(pdf)
    for image in images:
        if image.objgen not in masks and not _is_veil(image):
            for key in {"/ImageMask", "/Decode", "/SMask", "/Mask"} & set(image.keys()):
                del image[key]
            image.write(bytes([_PICTURE]))
            image.Width, image.Height, image.BitsPerComponent, image.ColorSpace = 1, 1, 8, pikepdf.Name.DeviceGray


def _is_veil(image: Any) -> bool:
    mask = image.get("/SMask")
    return (
        isinstance(mask, pikepdf.Stream) and pikepdf.PdfImage(mask).as_pil_image().convert("L").getextrema()[1] != 255
    )


def _remove_words(pdf: pikepdf.Pdf) -> None:
    def without_words(stream: Any) -> bytes:
        return pikepdf.unparse_content_stream(
            [one for one in pikepdf.parse_content_stream(stream) if str(one.operator) not in _WRITING]
        )

    for item in pdf.objects:
        if isinstance(item, pikepdf.Stream) and item.get("/Subtype") == "/Form":
            item.write(without_words(item))
    for page in pdf.pages:
        page.Contents = pdf.make_stream(without_words(page))


def _make_opaque(pdf: pikepdf.Pdf) -> bool:
    """Take all transparency out; whether there was any."""
    changed = False
    for item in objects.dictionaries(pdf):
        for key in {"/ca", "/CA"} & set(item.keys()):
            if not isinstance(item[key], pikepdf.Object) and item[key] < 1:  # a number, not a button's caption
                item[key], changed = 1, True
        if item.get("/BM", "/Normal") != "/Normal":
            item["/BM"], changed = pikepdf.Name.Normal, True
        if objects.is_dictionary(item.get("/SMask")):
            del item["/SMask"]
            changed = True
    return changed


def _draw(path: Path, first: int, last: int) -> Iterator[Image.Image]:
    command = ["pdftoppm", "-gray", "-cropbox", "-r", str(_DOTS), "-aa", "no", "-aaVector", "no"]
    done = subprocess.run([*command, "-f", str(first), "-l", str(last), path], capture_output=True, check=True)  # noqa: S603
    yield from grey_pictures(done.stdout)
