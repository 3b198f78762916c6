"""The colours of a workbook, as far as they decide whether a cell's text can be read."""

from xml.etree.ElementTree import Element

from openpyxl.styles.colors import COLOR_INDEX

from common.tables.archives import Package
from common.tables.excel_layout import MAIN, Workbook

Colour = tuple[float, ...]
BLACK: Colour = (0, 0, 0)
WHITE: Colour = (255, 255, 255)
# A cell's style numbers the theme's colours in this order, which is not that of the theme's own part.
_THEME = ("lt1", "dk1", "lt2", "dk2", *(f"accent{number}" for number in range(1, 7)), "hlink", "folHlink")
_LEAST_CONTRAST = 24  # of 255


def look_alike(first: Colour, second: Colour) -> bool:
    """Say whether text in one colour vanishes on the other."""
    return all(abs(left - right) < _LEAST_CONTRAST for left, right in zip(first, second, strict=True))


def from_hex(code: str) -> Colour:
    """Read RRGGBB, with or without the opacity before it."""
    return tuple(bytes.fromhex(code[-6:]))


class Palette:
    """`styles` holds the colour of the text and that of its ground, by a cell's style number."""

    def __init__(self, package: Package, workbook: Workbook) -> None:
        self._theme = {0: WHITE, 1: BLACK}
        self._indexed: list[str] = list(COLOR_INDEX)
        self.styles: dict[int, tuple[Colour, Colour | None]] = {}
        if workbook.parts.get("theme") in package.names:
            self._read_theme(package.tree(workbook.parts["theme"]))
        if workbook.parts.get("styles") in package.names:
            self._read_styles(package.tree(workbook.parts["styles"]))

    def colour(self, element: Element | None, automatic: Colour) -> Colour:
        """Resolve a `color` or `fgColor` element."""
        if element is None:
            return automatic
        colour = automatic
        if "rgb" in element.attrib:
            colour = from_hex(element.attrib["rgb"])
        elif "theme" in element.attrib:
            colour = self._theme.get(int(element.attrib["theme"]), automatic)
        elif int(element.get("indexed", len(self._indexed))) < len(self._indexed):
            colour = from_hex(self._indexed[int(element.attrib["indexed"])])
        tint = float(element.get("tint", 0))
        target = 255 if tint > 0 else 0
        return tuple(channel + (target - channel) * abs(tint) for channel in colour)

    def _read_theme(self, theme: Element) -> None:
        for number, name in enumerate(_THEME):
            for colour in theme.findall(f".//{{*}}clrScheme/{{*}}{name}/*"):
                code = colour.get("val") if colour.tag.endswith("srgbClr") else colour.get("lastClr")
                if code:
                    self._theme[number] = from_hex(code)

    def _read_styles(self, styles: Element) -> None:
        self._indexed = [colour.attrib["rgb"] for colour in styles.iter(f"{MAIN}rgbColor")] or self._indexed
        fonts = [self.colour(font.find(f"{MAIN}color"), BLACK) for font in styles.findall(f"{MAIN}fonts/*")]
        grounds = [self._ground(fill) for fill in styles.findall(f"{MAIN}fills/*")]
        for number, style in enumerate(styles.findall(f"{MAIN}cellXfs/*")):
            self.styles[number] = (fonts[int(style.get("fontId", 0))], grounds[int(style.get("fillId", 0))])

    def _ground(self, fill: Element) -> Colour | None:
        """A gradient or a hatching has no single colour."""
        pattern = fill.find(f"{MAIN}patternFill")
        if pattern is None:
            return None
        kind = pattern.get("patternType", "none")
        if kind == "solid":
            return self.colour(pattern.find(f"{MAIN}fgColor"), BLACK)
        return WHITE if kind == "none" else None
