"""Maps the characters of symbol fonts such as Wingdings to the Unicode checkboxes and signs that they display."""

from nerima_core.common.tables.cp932 import GETA

_SIGNS = dict(zip(("empty", "full", "ticked", "tick", "cross", "ring", "disc", "dot"), "□■☑✓×○●・", strict=True))


def _table(**shown: str) -> dict[int, str]:
    return {0x20: " "} | {code: _SIGNS[name] for name, codes in shown.items() for code in bytes.fromhex(codes)}


_FONTS = {
    "wingdings": _table(
        empty="6f707172a8", full="6e", ticked="78fdfe", tick="fc", cross="fb", ring="6da1a2a3", disc="6ca4a5",
        dot="9e9fa0a7d8",
    )
    | {0xDF: "←", 0xE0: "→", 0xE7: "←", 0xE8: "→"}
    | {0x81 + at: chr(0x2460 + at) for at in range(10)},
    "wingdings 2": _table(
        empty="2aa3a4a5", full="a1a2", ticked="51525354", tick="50", cross="4f", ring="81999a", disc="98", dot="959697",
    )
    | {0x6A + at: chr(0x2460 + at) for at in range(10)},
    "wingdings 3": _table(),
    "webdings": _table(empty="63", full="67", tick="61", cross="72", disc="6e"),
    "marlett": _table(tick="6162", cross="72"),
    "symbol": _table(empty="7ff0", tick="d6", cross="b4", dot="b7d7")
    | {0xAC: "←", 0xAE: "→"}
    | {code: chr(code) for code in b"0123456789()+,./:=%"},
}  # fmt: skip
_PRIVATE = 0xF000  # Office stores the code 0xFE as U+F0FE, or as þ


def is_symbol_font(font: str) -> bool:
    """Return whether `font` is a known symbol font, such as Wingdings, which draws icons in place of letters."""
    return font.lower() in _FONTS


def to_unicode(text: str, font: str) -> str:
    """Convert `text` in a symbol font to the Unicode signs that it displays, with 〓 for an unknown sign.

    Text in an ordinary font is returned unchanged. So are Japanese characters, which Office draws in a fallback font.
    """
    table = _FONTS.get(font.lower())
    if table is None:
        return text
    codes = (ord(one) - _PRIVATE if 0 <= ord(one) - _PRIVATE <= 0xFF else ord(one) for one in text)
    return "".join(table.get(code, GETA) if 0x20 <= code <= 0xFF else chr(code) for code in codes)
