"""Finds redaction boxes that still show their content in an image of the page.

These are translucent boxes, and dark boxes with darker letters on them.
"""

import subprocess
from collections.abc import Iterator
from io import BytesIO
from pathlib import Path
from typing import Any

import pikepdf
from PIL import Image, ImageChops, ImageFilter, ImageOps

from nerima_core.files.redaction import objects
from nerima_core.files.redaction.canvas import MARGIN, Canvas, Variant, drop_font_bitmaps
from nerima_core.files.redaction.interpreter import Painting
from nerima_core.files.redaction.layers import densely_packed_marks
from nerima_core.files.redaction.marks import Mark, MarkKind, Piece, transformed
from nerima_core.files.redaction.rasters import at_least, below, count, differing, dilated, edges, eroded
from nerima_core.files.redaction.scans import may_hold_writing
from nerima_core.files.redaction.shadows import is_blurred, is_decoration
from nerima_core.printing.uploads.margins import grey_pictures

_DOTS = 50  # pixels per inch
_CELL = 4  # pixels (2 mm); anything smaller is not a box
_DARK = 80  # of 255: a box that is meant to hide
_TINT = 215  # a lighter box is the shading of a table
_SHADE = 140
_SHADOW = 160  # of 255; the opacity of a shadow, through which everything is readable
_WHITE = 250
# the grey that replaces an image: too light for a box, but not white, on which a multiplied box would look opaque
_PICTURE = 224
_READABLE = 60  # letters this much lighter than their background are meant to be read
_DETAIL = 0.45  # share of edge pixels in a letter's square; more than crossing or double lines have
_WRITING = ("Tj", "TJ", "'", '"')
_FILLING = "f F f* B B* b b* S s sh Do BI ID EI"
_FEW = 30  # pixels at 100 dpi; the edges of one small letter
_STRIP = 12.0  # points: a scan may be stored in bands
_STRETCH = 10  # pages per pdftoppm run


def see_through_pages(
    source: Path | bytes, folder: Path, *, only_translucent: bool = False, allows_shades: bool = False
) -> Iterator[int]:
    """Yield the numbers of the PDF's pages on which content shows through a redaction box.

    `folder` receives temporary variants of the file. With `allows_shades`, shading on which letters are normally
    readable is not a box. `only_translucent` implies that, and skips a file that has no transparency at all.
    """
    with _open(source) as pdf:
        last = len(pdf.pages)
        if not any(_may_have_box(page) for page in pdf.pages) or (only_translucent and not _has_transparency(source)):
            return
        drop_font_bitmaps(pdf)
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
    for first in range(1, last + 1, _STRETCH):
        drawings = [_draw(folder / name, first, min(last, first + _STRETCH - 1)) for name in variants]
        for number, (words, ground, *opaque) in enumerate(zip(*drawings, strict=True), first):
            is_lenient = allows_shades or only_translucent
            filled = opaque[-1] if opaque else ground
            boxes = _boxes(ground, filled, _SHADE if is_lenient else _TINT)
            translucent = ImageChops.darker(boxes, ImageChops.difference(ground, filled))
            if (
                ImageChops.darker(boxes, _faint_letters(words, ground, reads_dark=is_lenient)).getbbox()
                or (opaque and _is_whited_out(words, ground, *opaque))
                or (opaque and _is_painted_out(words, ground, *opaque))
                or (translucent.getbbox() and _may_cover_something(source, number, translucent, boxes))
            ):
                yield number


def _open(source: Path | bytes) -> pikepdf.Pdf:
    return pikepdf.open(BytesIO(source) if isinstance(source, bytes) else source)


def _has_transparency(source: Path | bytes) -> bool:
    with _open(source) as pdf:
        has_masks = any(objects.is_dictionary(item.get("/SMask")) for item in objects.dictionaries(pdf))
        return has_masks or _make_opaque(pdf)


def _is_whited_out(words: Image.Image, ground: Image.Image, opaque_words: Image.Image, opaque: Image.Image) -> bool:
    """Return whether letters or their outlines show faintly through white that would hide them if it were opaque."""
    faint = ImageChops.difference(words, ground).point(lambda value: 255 * (0 < value < 2 * _READABLE))
    hidden = ImageChops.darker(opaque_words, opaque).point(lambda value: 255 * (value >= _WHITE))
    paths = ImageChops.difference(ground, opaque)
    detail = edges(paths.point(lambda value: value if value < 2 * _READABLE else 0), 2)
    detail = ImageChops.darker(detail, eroded(hidden, 1))  # not the edges of what is written on the white
    # Without a margin, the blur would repeat the edge of a tinted sheet until it is as dense as writing.
    detail = ImageOps.expand(detail, 1).filter(ImageFilter.BoxBlur(4))
    return bool(ImageChops.darker(faint, hidden).getbbox() or at_least(detail, 255 * _DETAIL).getbbox())


def _is_painted_out(words: Image.Image, ground: Image.Image, opaque_words: Image.Image, opaque: Image.Image) -> bool:
    """Return whether letters show faintly through a nearly opaque box of any colour."""
    box = ImageChops.subtract(differing(ground, opaque, 1), differing(ground, opaque, _READABLE))
    hiding = eroded(ImageChops.subtract(box, differing(opaque_words, opaque, 1)), 1)
    faint = at_least(_faint_letters(words, ground, reads_dark=True), 1)
    return count(ImageChops.darker(faint, hiding)) >= _FEW


def _may_have_box(page: pikepdf.Page) -> bool:
    return "/Annots" in page.obj or bool(pikepdf.parse_content_stream(page, _FILLING))


def _boxes(ground: Image.Image, opaque: Image.Image, lightest: int) -> Image.Image:
    boxes = ImageChops.darker(below(opaque, _DARK), below(ground, lightest))
    cells = at_least(boxes.reduce(_CELL // 2), 255).filter(ImageFilter.MinFilter(3))
    return cells.resize(boxes.size, Image.Resampling.NEAREST)


def _faint_letters(words: Image.Image, ground: Image.Image, *, reads_dark: bool) -> Image.Image:
    """Return an image of the faint letters, from renderings of a page with text (`words`) and without it (`ground`).

    Pixels close around a readable letter are its shadow, and are left out.
    """
    letters = ImageChops.difference(words, ground)
    contrast = letters if reads_dark else ImageChops.subtract(words, ground)
    return ImageChops.subtract(letters, dilated(at_least(contrast, _READABLE), 2))


def _may_cover_something(source: Path | bytes, number: int, translucent: Image.Image, boxes: Image.Image) -> bool:
    """Return whether a see-through box on the PDF's page `number` may be covering content.

    `boxes` is a mask of the page's possible redaction boxes, and `translucent` of their see-through parts. Painting
    order decides: a shadow or a tinted shape is painted before its text, and a redaction after it.
    """
    with _open(source) as pdf:
        page = pdf.pages[number - 1]
        painting = Painting.of(page, pdf, {})
        has_comments = any(annotation.get("/Subtype") != "/Link" for annotation in page.obj.get("/Annots", []))
        has_patterns = "scn" in painting.operators and any(map(may_hold_writing, painting.placeless_images))
        if has_comments or has_patterns or painting.is_unclear:
            return True  # their positions and painting order are unknown
        sheet = transformed(painting.matrix, page.cropbox).within(transformed(painting.matrix, page.mediabox))
        canvas = Canvas(painting, sheet.grown(-MARGIN))
        size = canvas.place(sheet)[2:]
        area = at_least(translucent, 1).resize(size, Image.Resampling.NEAREST)
        return _has_veiled_content(canvas, area, boxes.resize(size, Image.Resampling.NEAREST))


def _has_veiled_content(canvas: Canvas, area: Image.Image, boxes: Image.Image) -> bool:
    """Return whether a PDF page has text, a drawing, a barcode or image detail under a see-through box.

    `boxes` is a mask of the page's possible redaction boxes, and `area` of their see-through parts.
    """
    marks = canvas.painting.marks
    codes = set(densely_packed_marks([mark for mark in marks if mark.kind is MarkKind.PLAIN]))
    pieces = [piece for mark in marks for piece in mark.pieces if area.crop(canvas.place(piece.box)).getbbox()]
    covers = [piece for piece in pieces if not piece.text and not piece.is_thin]
    has_shading = "sh" in canvas.painting.operators  # a shading is not a mark, and may lie over anything
    for piece in pieces:
        mark = marks[piece.order]
        if piece.is_polygon or (mark.kind is MarkKind.PLAIN and mark not in codes):
            continue
        if mark.image is not None:
            is_veiled = _has_detail(canvas, mark, area) and not is_decoration(canvas, mark)
        else:
            is_covered = any(cover.order > piece.order and cover.box.shared(piece.box) for cover in covers)
            is_veiled = is_covered or has_shading or _is_dark_outline(canvas, piece, boxes)
        if is_veiled:
            return True
    return False


def _has_detail(canvas: Canvas, picture: Mark, area: Image.Image) -> bool:
    """Return whether a PDF page's image has edges within the mask `area`, unlike a plain slide background."""
    (drawing,) = canvas.draw([Variant({picture: picture.alone}, is_bare=True)])
    box = picture.pieces[0].box
    is_strip = min(box.width, box.height) < _STRIP
    inside = canvas.place(box if is_strip else box.grown(-2))  # its own border is no detail
    return count(ImageChops.darker(edges(drawing), area).crop(inside)) >= _FEW


def _is_dark_outline(canvas: Canvas, piece: Piece, boxes: Image.Image) -> bool:
    """Return whether a drawn piece of a PDF page is a shape, not text, that lies entirely within the dark `boxes`.

    Letters drawn as outlines on top of a box are hidden by it too, unless they are light.
    """
    return not piece.text and below(boxes.crop(canvas.place(piece.box)), 255).getbbox() is None


def _blank_images(pdf: pikepdf.Pdf) -> None:
    """Replace the PDF's opaque images with light grey and clear its faint shadows, so that neither is taken for a box.

    Other images that are mostly translucent stay, because they may be boxes.
    """
    images = [item for item in pdf.objects if isinstance(item, pikepdf.Stream) and item.get("/Subtype") == "/Image"]
    masks = objects.masks_of(pdf)
    for image in images:
        if image.objgen in masks:
            continue
        mask = _mask(image)
        if mask is None or _is_opaque(mask):
            for key in {"/ImageMask", "/SMask", "/Mask"} & set(image.keys()):
                del image[key]
            _write_pixels(image, Image.new("L", (1, 1), _PICTURE))
        elif is_blurred(mask):
            _write_pixels(image.SMask, ImageChops.darker(mask, at_least(mask, _SHADOW)))


def _is_opaque(mask: Image.Image) -> bool:
    """Return whether an image's soft mask counts as opaque rather than translucent.

    Having some opaque pixels is not enough, because a marker pen's strokes are opaque where they cross.
    """
    opaque = at_least(mask, 255)
    veil = eroded(ImageChops.subtract(at_least(mask, _SHADOW), opaque), 2)
    return count(opaque) > (0 if is_blurred(mask) else count(veil))


def _mask(image: pikepdf.Stream) -> Image.Image | None:
    mask = image.get("/SMask")
    return pikepdf.PdfImage(mask).as_pil_image().convert("L") if isinstance(mask, pikepdf.Stream) else None


def _write_pixels(image: pikepdf.Object, grey: Image.Image) -> None:
    for key in {"/Decode", "/Matte"} & set(image.keys()):
        del image[key]
    image.write(grey.tobytes())
    image.Width, image.Height = grey.size
    image.BitsPerComponent = 8
    image.ColorSpace = pikepdf.Name.DeviceGray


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
    """Make the PDF's translucent content opaque in place, and return whether it had any, or a mask or blend mode.

    What has an opacity of zero stays invisible.
    """
    changed = False
    for item in objects.dictionaries(pdf):
        for key in {"/ca", "/CA"} & set(item.keys()):
            if not isinstance(item[key], pikepdf.Object) and 0 < item[key] < 1:  # a number, not a button's caption
                item[key], changed = 1, True
        if item.get("/BM", "/Normal") != "/Normal":
            item["/BM"], changed = pikepdf.Name.Normal, True
        if (mask := _mask(item)) is not None:
            _write_pixels(item.SMask, at_least(mask, 1))  # its clear margin is no part of a box
            changed = True
        elif objects.is_dictionary(item.get("/SMask")):
            del item["/SMask"]
            changed = True
    return changed


def _draw(path: Path, first: int, last: int) -> Iterator[Image.Image]:
    command = ["pdftoppm", "-gray", "-cropbox", "-r", str(_DOTS), "-aa", "no", "-aaVector", "no"]
    done = subprocess.run([*command, "-f", str(first), "-l", str(last), path], capture_output=True, check=True)  # noqa: S603
    yield from grey_pictures(done.stdout)
