"""Handles CP932 (Windows Japanese): encodable characters, substitutes for others, and user-defined ones (外字)."""

import re
import unicodedata
from collections.abc import Iterable, Iterator

from nerima_core.common.text import strip_invisible

GETA = "〓"
# Windows and JIS or the Mac map the same byte pair to different characters. Write the one that CP932 decodes it to.
_TWINS = str.maketrans("〜−‖—¢£¬¥‾¦", "～－∥―￠￡￢￥￣￤")
_TWINNED = re.compile(".[\u3099\u309a]|[〜−‖—¢£¬¥‾¦]", re.DOTALL)
# Python's codec accepts these single-byte characters, which no Windows text contains.
_NO_CHARACTERS = re.compile("[\x80\uf8f0-\uf8f3]")
_VOICED = re.compile(".[\u3099\u309a]", re.DOTALL)
# A character and its variation selector are treated as one unit.
_UNITS = re.compile(".[\ufe00-\ufe0f\U000e0100-\U000e01ef]?", re.DOTALL)
PRIVATE_USE = re.compile("[\ue000-\uf8ff\U000f0000-\U000ffffd\U00100000-\U0010fffd]")
# Further warnings would tell the user nothing new.
_WARNINGS_SHOWN = 50


def code_points(text: str) -> str:
    """Return the text's code points separated by spaces, such as `U+9F50` or `U+8FBB U+E0100`."""
    return " ".join(f"U+{ord(character):04X}" for character in text)


def in_cp932(text: str) -> bool:
    """Return whether the text survives encoding to CP932 and decoding again unchanged."""
    try:
        # Python encodes 〜 and similar characters as their Windows equivalents, so encoding alone is not a sufficient
        # test.
        return text.encode("cp932").decode("cp932") == text and not _NO_CHARACTERS.search(text)
    except UnicodeEncodeError:
        return False


def with_windows_forms(text: str) -> str:
    """Replace JIS and Mac characters with their Windows equivalents (〜 → ～, − → －).

    A kana followed by a combining voicing mark (U+3099, U+309A) becomes one character, if there is one.
    """
    return _VOICED.sub(lambda pair: unicodedata.normalize("NFC", pair[0]), text).translate(_TWINS)


def twins(text: str) -> Iterator[tuple[str, str]]:
    """Yield `(character, Windows equivalent)` for each character of the text that `with_windows_forms` replaces."""
    for found in _TWINNED.findall(text):
        if (form := with_windows_forms(found)) != found:
            yield found, form


def units(text: str) -> Iterator[tuple[str, str]]:
    """Yield each character with its CP932 form: itself, itself without its variation selector, or 〓.

    The text should already have passed through `with_windows_forms`.
    """
    for unit in _UNITS.findall(text):
        yield unit, next((form for form in (unit, unit[0]) if in_cp932(form)), GETA)


def cp932_form(text: str) -> str:
    """Return the text as it would be after a CP932 export and re-import. The function is idempotent."""
    if in_cp932(text):
        return text
    return "".join(form for _, form in units(with_windows_forms(text)))


def lost_in_cp932(texts: Iterable[str]) -> list[str]:
    """Return the distinct characters of the texts that would become 〓 in a CP932 file, in order of appearance."""
    forms = (pair for text in texts if not in_cp932(text) for pair in units(with_windows_forms(text)))
    return list(dict.fromkeys(unit for unit, form in forms if form == GETA != unit))


def same_text(stored: str, cell: str, encoding: str) -> bool:
    """Return whether an imported cell equals the stored text, as far as a file in `encoding` can represent it.

    This keeps a re-imported export from overwriting 𠮷 with 〓, or 〜 with ～. Differences in line break style and
    invisible characters are ignored too.
    """
    before = strip_invisible(stored)
    after = strip_invisible(cell)
    return before == after or (encoding == "cp932" and cp932_form(before) == after)


def private_use_warnings(columns: list[str], rows: Iterable[tuple[object, list[str]]]) -> list[str]:
    """Return warnings about user-defined characters (外字) in the rows.

    They are imported as they are, but only their source system knows what they mean.
    """
    found = [
        f"{number}行目「{column}」に外字（{code_points(character)}）があります。そのまま取り込みます。"
        for number, cells in rows
        for column, cell in zip(columns, cells, strict=True)
        if not cell.isascii()
        for character in sorted(set(PRIVATE_USE.findall(cell)))
    ]
    rest = len(found) - _WARNINGS_SHOWN
    return found[:_WARNINGS_SHOWN] + ([f"外字はほかに{rest:,}か所あります。"] if rest > 0 else [])
