"""Operations on grey drawings and on masks, which are white where something holds. Lengths are in dots."""

from collections.abc import Iterator

from PIL import Image, ImageChops, ImageDraw, ImageFilter

Place = tuple[int, int, int, int]

CONTRAST = 20  # of 255, in brightness: with less, nobody reads it
WRITTEN = 0.14  # of a window's dots are edges where it meets one line of writing
_WINDOW = 12  # 3 mm to each side
_BUSY = 0.19  # of a window's dots are edges: more than two crossing rules have


def at_least(drawing: Image.Image, least: float) -> Image.Image:
    """Where it is so bright."""
    return drawing.point([255 * (value >= least) for value in range(256)])


def below(drawing: Image.Image, limit: int) -> Image.Image:
    """Where it is darker than the limit."""
    return drawing.point([255 * (value < limit) for value in range(256)])


def differing(one: Image.Image, other: Image.Image, contrast: int = CONTRAST) -> Image.Image:
    """Where two drawings can be told apart."""
    return at_least(ImageChops.difference(one, other), contrast)


def edges(drawing: Image.Image, contrast: int = CONTRAST) -> Image.Image:
    """Where a dot differs from the one beside or above it."""
    beside, above = drawing.copy(), drawing.copy()
    beside.paste(drawing, (1, 0))
    above.paste(drawing, (0, 1))
    return ImageChops.lighter(differing(drawing, beside, contrast), differing(drawing, above, contrast))


def widened(mask: Image.Image, reach: int) -> Image.Image:
    """Dilation, for a reach of up to 7. A blur is many times faster than Pillow's rank filters."""
    return at_least(mask.filter(ImageFilter.BoxBlur(reach)), 1)


def narrowed(mask: Image.Image, reach: int) -> Image.Image:
    """Erosion, for a reach of up to 7."""
    return at_least(mask.filter(ImageFilter.BoxBlur(reach)), 255)


def solid(mask: Image.Image, reach: int = 3) -> Image.Image:
    """Its areas without its lines: at 100 dpi, what is 2 mm wide, as no stroke of an ordinary letter is."""
    return widened(narrowed(mask, reach), reach)


def busy(mask: Image.Image, share: float = _BUSY) -> Image.Image:
    """Where a mask of edges is as dense as writing or a bar code makes it."""
    return at_least(mask.filter(ImageFilter.BoxBlur(_WINDOW)), 255 * share)


def count(mask: Image.Image) -> int:
    """How many dots it has."""
    return mask.histogram()[255]


def spread(drawing: Image.Image, mask: Image.Image | None = None) -> int:
    """The difference between the brightest and the darkest dot within the mask."""
    values = [value for value, dots in enumerate(drawing.histogram(mask)) if dots]
    return values[-1] - values[0] if values else 0


def patches(mask: Image.Image, cell: int = 4, share: float = 0.01) -> Iterator[tuple[Place, Image.Image]]:
    """Place and mask of each connected group of cells, of which the mask fills at least the share."""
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
