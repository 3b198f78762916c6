"""The colours of a workbook's cells and shapes, as far as they decide whether a text can be read."""

import colorsys
from collections.abc import Sequence
from statistics import fmean
from xml.etree.ElementTree import Element

from openpyxl.styles.colors import COLOR_INDEX

Colour = tuple[float, ...]
BLACK: Colour = (0, 0, 0)
WHITE: Colour = (255, 255, 255)
# A cell's style numbers the theme's colours in this order, which is not that of the theme's own part.
_THEME = ("lt1", "dk1", "lt2", "dk2", *(f"accent{number}" for number in range(1, 7)), "hlink", "folHlink")
_LEAST_CONTRAST = 40  # of 255
_LIGHTEST_BLACK = 64  # Excel's 「黒、テキスト1、白+基本色25%」
_LIGHTEST_DARK = 48  # the mean of the channels


def is_black(colour: Colour | None) -> bool:
    """Return whether the colour is black or a very dark shade."""
    return colour is not None and round(max(colour)) <= _LIGHTEST_BLACK


def look_alike(first: Colour, second: Colour) -> bool:
    """Return whether two colours are so alike that text in one is unreadable on the other."""
    if all(is_black(colour) or fmean(colour) < _LIGHTEST_DARK for colour in (first, second)):
        return True
    return all(abs(left - right) < _LEAST_CONTRAST for left, right in zip(first, second, strict=True))


def from_hex(code: str) -> Colour:
    """Parse a hexadecimal colour, RRGGBB or AARRGGBB, ignoring the opacity."""
    return tuple(bytes.fromhex(code[-6:]))


def mixed(first: Colour, second: Colour, share: float) -> Colour:
    """Return a blend of two colours, with the fraction `share` of the first."""
    return tuple(left * share + right * (1 - share) for left, right in zip(first, second, strict=True))


def average(colours: Sequence[Colour]) -> Colour:
    """Return the mean of the colours, or white if there are none."""
    return tuple(map(fmean, zip(*colours, strict=True))) or WHITE


def local_name(element: Element) -> str:
    """Return the tag without its namespace."""
    return element.tag.rpartition("}")[2]


class Palette:
    """Resolves colours by the workbook's theme and its table of indexed colours."""

    def __init__(self, theme: Element, styles: Element) -> None:
        self.theme = theme
        self._indexed = [colour.attrib["rgb"] for colour in styles.iterfind(".//{*}rgbColor")] or list(COLOR_INDEX)
        self._scheme = {"lt1": WHITE, "dk1": BLACK}
        for slot in theme.iterfind("{*}themeElements/{*}clrScheme/*"):
            self._scheme[local_name(slot)] = self.drawn(slot)

    def colour(self, element: Element | None, automatic: Colour) -> Colour:
        """Return the RGB colour of a cell's `color`, `fgColor` or `bgColor` element, or `automatic` if it specifies
        none.
        """
        if element is None:
            return automatic
        colour = automatic
        if "theme" in element.attrib:
            colour = self._scheme.get(_THEME[int(element.attrib["theme"])], automatic)
        elif "rgb" in element.attrib:
            colour = from_hex(element.attrib["rgb"])
        elif "indexed" in element.attrib:
            system = {64: BLACK, 65: WHITE}
            index = int(element.attrib["indexed"])
            colour = from_hex(self._indexed[index]) if index < len(self._indexed) else system.get(index, automatic)
        tint = float(element.get("tint", 0))
        return mixed(WHITE if tint > 0 else BLACK, colour, abs(tint))

    def drawn(self, holder: Element | None, placeholder: Colour = WHITE) -> Colour:
        """Return the RGB value of the DrawingML colour inside `holder`, or white if there is none.

        `placeholder` is the shape's colour, which a theme's style may refer to.
        """
        if holder is None or not len(holder):
            return WHITE
        colour = self._base(holder[0], placeholder)
        for change in holder[0]:
            colour = _changed(colour, local_name(change), _share(change.get("val", "0")))
        return colour

    def _base(self, element: Element, placeholder: Colour) -> Colour:
        value = element.get("val", "")
        match local_name(element):
            case "srgbClr":
                return from_hex(value)
            case "schemeClr":
                return self._scheme.get(value.replace("tx", "dk").replace("bg", "lt"), placeholder)
            case "scrgbClr":
                return tuple(255 * abs(_share(element.attrib[channel])) ** (1 / 2.2) for channel in "rgb")
            case "hslClr":
                return mixed(WHITE, BLACK, _share(element.attrib["lum"]))
        if "lastClr" in element.attrib:
            return from_hex(element.attrib["lastClr"])
        return BLACK if value in ("black", "windowText") else WHITE


def _share(text: str) -> float:
    return float(text[:-1]) / 100 if text.endswith("%") else float(text) / 100_000


def _changed(colour: Colour, change: str, share: float) -> Colour:
    if change == "shade":
        return mixed(colour, BLACK, abs(share) ** (1 / 2.2))
    if change == "tint":
        return mixed(colour, WHITE, share)
    if change == "alpha" and not share:
        return WHITE
    if change not in ("lumMod", "lumOff"):
        return colour
    hue, light, saturation = colorsys.rgb_to_hls(*(channel / 255 for channel in colour))
    light = light * share if change == "lumMod" else light + share
    return tuple(255 * channel for channel in colorsys.hls_to_rgb(hue, min(max(light, 0), 1), saturation))
