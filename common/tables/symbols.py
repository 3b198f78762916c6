"""Characters of symbol fonts, which are stored as letters or private-use codes and shown as boxes and ticks."""

from common.tables.characters import GETA


def _table(**shown: str) -> dict[int, str]:
    signs = {"empty": "□", "full": "■", "ticked": "☑", "tick": "✓", "cross": "×", "ring": "○", "disc": "●", "dot": "・"}
    return {0x20: " "} | {code: signs[name] for name, codes in shown.items() for code in bytes.fromhex(codes)}


_FONTS = {
    "wingdings": _table(
        empty="6f 70 71 72 a8", full="6e", ticked="78 fd fe", tick="fc", cross="fb", ring="6d a1 a2 a3", disc="6c a4 a5",
        dot="9e 9f a0 a7 d8",
    ) | {0xDF: "←", 0xE0: "→", 0xE7: "←", 0xE8: "→"} | {0x81 + at: chr(0x2460 + at) for at in range(10)},
    "wingdings 2": _table(
        empty="2a a3 a4 a5", full="a1 a2", ticked="51 52 53 54", tick="50", cross="4f", ring="81 99 9a", disc="98",
        dot="95 96 97",
    ) | {0x6A + at: chr(0x2460 + at) for at in range(10)},
    "wingdings 3": _table(),
    "webdings": _table(empty="63", full="67", tick="61", cross="72", disc="6e"),
    "marlett": _table(tick="61 62", cross="72"),
    "symbol": _table(tick="d6", cross="b4", dot="b7 d7")
    | {0x7F: "□", 0xF0: "□", 0xAC: "←", 0xAE: "→"}
    | {code: chr(code) for code in b"0123456789()+,./:=%"},
}  # fmt: skip
_PRIVATE = 0xF000  # Office stores the code 0xFE as U+F0FE, or as þ


def is_symbol_font(font: str) -> bool:
    """Whether its letters are pictures."""
    return font.lower() in _FONTS


def shown(text: str, font: str) -> str:
    """What `text` looks like in `font`; 〓 for a picture that has no meaning here. Japanese falls to another font."""
    table = _FONTS.get(font.lower())
    if table is None:
        return text
    codes = (ord(one) - _PRIVATE if 0 <= ord(one) - _PRIVATE <= 0xFF else ord(one) for one in text)
    return "".join(table.get(code, GETA) if 0x20 <= code <= 0xFF else chr(code) for code in codes)
