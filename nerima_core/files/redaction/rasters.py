"""Operations on greyscale images and on masks, which are white where a condition is true. Lengths are in pixels."""

from collections.abc import Iterator

from PIL import Image, ImageChops, ImageDraw, ImageFilter

Place = tuple[int, int, int, int]

CONTRAST = 20  # of 255, in brightness; a smaller difference is unreadable
WRITTEN = 0.14  # share of edge pixels in a window that meets one line of writing
_WINDOW = 12  # 3 mm to each side
_BUSY = 0.19  # share of edge pixels in a window; more than two crossing lines have


def at_least(drawing: Image.Image, least: float) -> Image.Image:
    """Return a mask of the pixels whose brightness is at least `least`."""
    return drawing.point([255 * (value >= least) for value in range(256)])


def below(drawing: Image.Image, limit: int) -> Image.Image:
    """Return a mask of the pixels that are darker than `limit`."""
    return drawing.point([255 * (value < limit) for value in range(256)])


def differing(one: Image.Image, other: Image.Image, contrast: int = CONTRAST) -> Image.Image:
    """Return a mask of the pixels at which two images differ in brightness by at least `contrast`."""
    return at_least(ImageChops.difference(one, other), contrast)


def edges(drawing: Image.Image, contrast: int = CONTRAST) -> Image.Image:
    """Return a mask of the pixels that differ by at least `contrast` from the pixel to their left or above them."""
    beside, above = drawing.copy(), drawing.copy()
    beside.paste(drawing, (1, 0))
    above.paste(drawing, (0, 1))
    return ImageChops.lighter(differing(drawing, beside, contrast), differing(drawing, above, contrast))


def dilated(mask: Image.Image, reach: int) -> Image.Image:
    """Return the mask dilated by `reach` pixels, up to 7.

    A blur is used because Pillow's rank filters are far slower.
    """
    return at_least(mask.filter(ImageFilter.BoxBlur(reach)), 1)


def eroded(mask: Image.Image, reach: int) -> Image.Image:
    """Return the mask eroded by `reach` pixels, up to 7."""
    return at_least(mask.filter(ImageFilter.BoxBlur(reach)), 255)


def solid(mask: Image.Image, reach: int = 3) -> Image.Image:
    """Return the mask's solid areas, without its thin lines.

    By default, at 100 dpi, areas 2 mm wide remain, which is wider than any stroke of an ordinary letter.
    """
    return dilated(eroded(mask, reach), reach)


def dense_regions(mask: Image.Image, share: float = _BUSY) -> Image.Image:
    """Return a mask of the regions where the edges in `mask` are as dense as in writing or a barcode."""
    return at_least(mask.filter(ImageFilter.BoxBlur(_WINDOW)), 255 * share)


def count(mask: Image.Image) -> int:
    """Count the white pixels of a mask."""
    return mask.histogram()[255]


def spread(drawing: Image.Image, mask: Image.Image | None = None) -> int:
    """Return the difference between the image's brightest and darkest pixel, within `mask` if one is given."""
    values = [value for value, dots in enumerate(drawing.histogram(mask)) if dots]
    return values[-1] - values[0] if values else 0


def patches(mask: Image.Image, cell: int = 4, share: float = 0.01) -> Iterator[tuple[Place, Image.Image]]:
    """Yield the pixel rectangle and the mask of each connected region of `mask`.

    Regions are made of squares of `cell` pixels per side, of which the mask fills at least the fraction `share`.
    """
    cells = at_least(mask.reduce(cell), 255 * share)
    while spots := cells.getbbox():
        first = cells.crop((0, spots[1], cells.width, spots[1] + 1)).tobytes().index(255)
        before = cells.copy()
        ImageDraw.floodfill(cells, (first, spots[1]), 0)
        patch = ImageChops.subtract(before, cells)
        x0, y0, x1, y1 = patch.getbbox() or spots
        size = ((x1 - x0) * cell, (y1 - y0) * cell)
        place = (x0 * cell, y0 * cell, x1 * cell, y1 * cell)
        yield place, patch.crop((x0, y0, x1, y1)).resize(size, Image.Resampling.NEAREST)
