"""Reads the fonts, fills and number formats that a workbook's styles give its cells."""

from dataclasses import dataclass
from xml.etree.ElementTree import Element

from nerima_core.common.tables.excel_layout import ON
from nerima_core.files.gate.workbook_colours import BLACK, WHITE, Colour, Palette, average, is_black, mixed
from nerima_core.files.gate.workbook_formats import BUILT_IN

_SMALLEST_FONT = 4  # points
_PICTURE_FONTS = ("wingdings", "webdings", "symbol", "marlett")
# The share of a cell that a pattern covers. Text can be read through the plain ones.
_PLAIN_PATTERNS = {"solid": 1, "lightGray": 0.25, "gray125": 0.125, "gray0625": 0.0625}
_PATTERNS = _PLAIN_PATTERNS | {"darkGray": 0.75, "darkTrellis": 0.75}


@dataclass(frozen=True)
class Paint:
    """The colour of a font or a fill. If `is_plain`, the colour alone decides whether the text is readable."""

    colour: Colour
    is_plain: bool = True


@dataclass(frozen=True)
class CellStyle:
    """A cell's font, background and number format.

    With `confines_text`, long text does not overflow into the next cell.
    """

    font: Paint = Paint(BLACK)
    ground: Paint = Paint(WHITE)
    number_format: str = "General"
    confines_text: bool = False


class Styles:
    """The parsed styles of a workbook.

    `cells` is indexed by a cell's style number. `black_conditions` has the ids of the conditional formats that black
    out a cell.
    """

    def __init__(self, styles: Element, palette: Palette) -> None:
        self._palette = palette
        fonts = [self.font(font) for font in styles.iterfind("{*}fonts/*")]
        grounds = [self._ground(fill) for fill in styles.iterfind("{*}fills/*")]
        own = {code.get("numFmtId", ""): code.get("formatCode", "") for code in styles.iterfind("{*}numFmts/*")}
        codes = BUILT_IN | own
        self.cells = [
            CellStyle(
                fonts[int(style.get("fontId", 0))],
                grounds[int(style.get("fillId", 0))],
                codes.get(style.get("numFmtId", "0"), "General"),
                any(child.get(name) in ON for child in style for name in ("wrapText", "shrinkToFit")),
            )
            for style in styles.iterfind("{*}cellXfs/*")
        ] or [CellStyle()]
        conditions = enumerate(styles.iterfind("{*}dxfs/*"))
        self.black_conditions = {str(number) for number, style in conditions if self._blacks_out(style)}

    def font(self, font: Element) -> Paint:
        """Return the colour and legibility of a cell's `font` element or a text run's `rPr` element."""
        is_tiny = any(float(size.attrib["val"]) < _SMALLEST_FONT for size in font.iterfind("{*}sz"))
        is_pictures = any(child.get("val", "").lower().startswith(_PICTURE_FONTS) for child in font)
        return Paint(self._palette.colour(font.find("{*}color"), BLACK), not (is_tiny or is_pictures))

    def _ground(self, fill: Element) -> Paint:
        pattern = fill.find("{*}patternFill")
        if pattern is None:
            stops = [self._palette.colour(stop, BLACK) for stop in fill.iterfind(".//{*}color")]
            return Paint(average(stops), is_plain=not stops)
        kind = pattern.get("patternType", "none")
        if kind == "none":
            return Paint(WHITE)
        front = self._palette.colour(pattern.find("{*}fgColor"), BLACK)
        back = self._palette.colour(pattern.find("{*}bgColor"), WHITE)
        return Paint(mixed(front, back, _PATTERNS.get(kind, 0.5)), kind in _PLAIN_PATTERNS)

    def _blacks_out(self, style: Element) -> bool:
        ground = self._palette.colour(style.find("{*}fill/{*}patternFill/{*}bgColor"), WHITE)
        return is_black(ground) and is_black(self._palette.colour(style.find("{*}font/{*}color"), BLACK))
