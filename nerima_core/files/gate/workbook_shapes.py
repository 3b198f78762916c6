"""Detects black shapes and thick black lines in a workbook's drawings.

Their position depends on the viewer's fonts, so they count wherever they are.
"""

import re
from xml.etree.ElementTree import Element

from nerima_core.files.gate.workbook_colours import Palette, average, from_hex, is_black, local_name

_THICK = 4  # points; Excel offers 3 and 4.5
_POINTS = {"": 1 / 12_700, "pt": 1, "px": 0.75, "pc": 12, "in": 72, "cm": 72 / 2.54, "mm": 72 / 25.4}
_FILLS = ("noFill", "solidFill", "gradFill", "pattFill", "blipFill", "grpFill")
_VML = "{urn:schemas-microsoft-com:vml}"
_VML_SHAPES = ("shape", "rect", "roundrect", "oval", "line", "polyline", "curve", "arc")
_OFF = ("f", "false")


def has_black(element: Element, palette: Palette, group_fill: Element | None = None) -> bool:
    """Return whether a drawing element, or anything grouped in it, is a black shape or has a thick black line."""
    name = local_name(element)
    if element.tag.startswith(_VML) and name in _VML_SHAPES:
        return _is_black_vml(element)
    if name in ("sp", "cxnSp", "pic"):
        return _has_black_area(element, palette, group_fill) or _has_thick_black_line(element, palette)
    if name == "grpSp":
        group_fill = _fill(element, "{*}grpSpPr", group_fill)
    return any(has_black(child, palette, group_fill) for child in element)


def _fill(shape: Element, path: str, group_fill: Element | None = None) -> Element | None:
    for child in shape.iterfind(f"{path}/*"):
        if local_name(child) in _FILLS:
            return group_fill if local_name(child) == "grpFill" else child
    return None


def _has_black_area(shape: Element, palette: Palette, group_fill: Element | None) -> bool:
    if local_name(shape) != "sp" or shape.find("{*}spPr/{*}prstGeom[@prst='line']") is not None:
        return False
    reference = shape.find("{*}style/{*}fillRef")
    fill = _fill(shape, "{*}spPr", group_fill)
    if fill is None:
        fill = _theme_style(palette, "fillStyleLst", reference)
    return _paints_black(fill, reference, palette)


def _has_thick_black_line(shape: Element, palette: Palette) -> bool:
    reference = shape.find("{*}style/{*}lnRef")
    line = shape.find("{*}spPr/{*}ln[@w]")
    if line is None:
        line = _theme_style(palette, "lnStyleLst", reference)
    if line is None or _points(line.get("w", "0")) < _THICK:
        return False
    return _paints_black(_fill(shape, "{*}spPr/{*}ln"), reference, palette)


def _theme_style(palette: Palette, kind: str, reference: Element | None) -> Element | None:
    if reference is None:
        return None
    styles = dict(enumerate(palette.theme.iterfind(f".//{{*}}{kind}/*"), start=1))
    return styles.get(int(reference.get("idx", 0)))


def _paints_black(fill: Element | None, reference: Element | None, palette: Palette) -> bool:
    styled = palette.drawn(reference)
    if fill is None:
        return reference is not None and reference.get("idx") != "0" and is_black(styled)
    holders = [holder for holder in fill.iter() if local_name(holder) in ("solidFill", "gs", "fgClr", "bgClr")]
    return is_black(average([palette.drawn(holder, styled) for holder in holders]))


def _is_black_vml(shape: Element) -> bool:
    # A `fill` or `stroke` element overrides the shape's own attributes.
    fill = {"on": shape.get("filled", ""), "color": shape.get("fillcolor", "white")}
    stroke = {"on": shape.get("stroked", ""), "color": shape.get("strokecolor", "black")}
    for name, paint in (("fill", fill), ("stroke", stroke)):
        for child in shape.iterfind(_VML + name):
            paint.update(child.attrib)
    weight = stroke.get("weight", shape.get("strokeweight", "0"))
    return _is_black_paint(fill) or (_is_black_paint(stroke) and _points(weight) >= _THICK)


def _is_black_paint(paint: dict[str, str]) -> bool:
    if paint["on"] in _OFF:
        return False
    colour = paint["color"].lower().partition("[")[0].strip()  # as in "black [3213]"
    if re.fullmatch("#[0-9a-f]{3}", colour):
        return is_black(from_hex("".join(digit * 2 for digit in colour[1:])))
    if re.fullmatch("#[0-9a-f]{6}", colour):
        return is_black(from_hex(colour))
    return colour.replace(" ", "") in ("black", "windowtext", "rgb(0,0,0)")


def _points(length: str) -> float:
    unit = length.lstrip("0123456789.")
    return float(length.removesuffix(unit)) * _POINTS[unit]
