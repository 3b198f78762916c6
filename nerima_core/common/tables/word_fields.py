"""Works out the text that Word displays for a field code whose result is not stored in the file (ECMA-376, 17.16)."""

import re

from nerima_core.common.tables import symbols

_CIRCLE = "\u20dd"  # combines with the character before it
_LONGEST = 300  # longer instructions, in characters, are not interpreted
_DRAWN = ("eq", "symbol", "macrobutton")  # Word always redraws these fields, ignoring any stored result
_UNSEEN = re.compile("|xe|t[ac]|rd|set|ask|advance|addin|private|page|numpages|form(?:text|checkbox|dropdown)")
_SWITCH = re.compile(r'\\\*\s*(?:"[^"]*"|[^\s\\]+)|\\[a-z]+(?:\s*-?\d+(?=\s*[(\\]))?', re.I)
_SHIFTED = re.compile(r"\\s\s*\\(up|do)\s*-?\d*\s*\(([^()]*)\)", re.I)
# Enclosed characters (囲い文字), justified text (均等割り付け), combined characters (組み文字) and the ruby of old
# documents are all overlay fields, such as eq \o\ac(□,レ).
_OVERLAY = re.compile(r'(?:\\\*\s*(?:"[^"]*"|[^\s\\]+)\s*)*\\o\s*(?:\\a[cdlr]\s*)?\((.*)\)', re.I | re.S)
_SYMBOL = re.compile(r'(\d{2,3})\s.*?\\f\s*"([^"]+)".*')


def field_text(instruction: str, result: str | None) -> tuple[str | None, bool]:
    """Return the text that Word displays for a field, and whether the field's instruction was understood.

    The text is None if the stored `result` should be used. An EQ field that is not understood gives its stored result,
    or else its text without the switches.
    """
    name = re.split(r"[\s\\]", instruction.strip(), maxsplit=1)[0].lower()
    rest = instruction.strip()[len(name) :].strip()
    if name not in _DRAWN:
        return None, result is not None or bool(_UNSEEN.fullmatch(name))
    if name == "macrobutton":
        return rest.partition(" ")[2].strip(), True
    if name == "symbol":
        found = _SYMBOL.fullmatch(rest[:_LONGEST])
        return (symbols.to_unicode(chr(int(found[1])), found[2]), True) if found else (None, bool(result))
    found = _OVERLAY.fullmatch(rest) if len(rest) < _LONGEST else None
    if found and (text := _overlaid(found[1])) is not None:
        return text, True
    return result or " ".join(re.sub("[(),]", " ", _SWITCH.sub("", rest)).split()), False


def _overlaid(layers: str) -> str | None:
    parts = [text for layer in _SHIFTED.sub(r"\2", layers).split(",") if (text := layer.strip())]
    shifts = [shift.lower() for shift, _ in _SHIFTED.findall(layers)]
    if "\\" in "".join(parts) or len(parts) > 2:
        return None
    if len(parts) < 2:
        return "".join(parts)
    for frame, inner in (parts, parts[::-1]):
        if frame in ("□", "☐") and inner in tuple("レﾚ✓✔∨√×vV■"):
            return "☑"
        if frame in ("○", "〇", "◯", "□", "☐"):
            return inner + _CIRCLE
    return parts[1] if shifts == ["up"] else "".join(parts) if shifts == ["up", "do"] else None
