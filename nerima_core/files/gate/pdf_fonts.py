"""Keeps concealed text out of the fonts of a copy.

Many programs number a font's glyphs in the order of their first use, so the font spells the text of every page.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from difflib import SequenceMatcher
from io import BytesIO

import pikepdf

from nerima_core.files.gate.findings import LEFT_IN_FONT, SPELLING_FONT, UNTRIMMED_FONT, Concealed, Concealment, on_page
from nerima_core.files.gate.pdf_subsets import subset
from nerima_core.files.redaction import objects
from nerima_core.files.redaction.glyphs import UNKNOWN, Font, font_key
from nerima_core.files.redaction.interpreter import Painting

_REACH = 3  # allows for letters that a font skips because it has them already
_SUBSET_NAME = re.compile(r"/[A-Z]{6}\+")


def trim_fonts(copy: pikepdf.Pdf) -> None:
    """Remove from each font the glyphs that no page draws. Raises ValueError if a font cannot be fully trimmed."""
    fonts: dict[object, Font] = {}
    for page in copy.pages:
        Painting.of(page, copy, fonts)
    specs = [(spec, fonts.get(font_key(spec))) for spec in objects.dictionaries(copy) if _is_font(spec)]
    for spec, font in specs:
        if not subset(copy, spec, font.letters(font.drawn) if font else {}):
            raise ValueError("a font cannot be trimmed")


def untrimmable_pages(shown: bytes, pictures: Sequence[int]) -> list[Concealed]:
    """Return a finding for each page that uses a font from which the unused glyphs cannot be removed.

    The pages in `pictures` become images, and are skipped.
    """
    fonts: dict[object, Font] = {}
    users: dict[Font, dict[int, set[int]]] = defaultdict(lambda: defaultdict(set))
    numbers: set[int] = set()
    with pikepdf.open(BytesIO(shown)) as pdf:
        for number, page in enumerate(pdf.pages, 1):
            if number not in pictures:
                Painting.of(page, pdf, fonts)
                for font, code in _take_drawn(fonts):
                    users[font][code].add(number)
        for font, pages_by_code in users.items():
            if not subset(pdf, font.spec, font.letters(pages_by_code)):
                numbers.update(*pages_by_code.values())
    return [on_page(Concealment.IN_PAGE, UNTRIMMED_FONT, number) for number in sorted(numbers)]


def left_over_letters(fonts: Iterable[Font]) -> list[Concealed]:
    """Return a finding if a subset font has letters that no page draws. Call it after painting all pages with `fonts`.

    A subset is made of its document's letters, so these are left over from deleted words.
    """
    subsets = [font for font in fonts if _SUBSET_NAME.match(str(font.spec.get("/BaseFont", "")))]
    undrawn = (font.letters(font.known_codes - font.drawn) for font in subsets)
    has_some = any(letter.isalnum() for letters in undrawn for letter in letters.values())
    return [LEFT_IN_FONT] if has_some else []


def _is_font(item: pikepdf.Object) -> bool:
    return item.get("/Subtype") in ("/Type0", "/Type1", "/MMType1", "/Type3", "/TrueType")


def find(
    original: pikepdf.Pdf, drawn: pikepdf.Pdf, seen: Sequence[str], pictures: Sequence[int], layered: Sequence[int]
) -> Iterator[Concealed]:
    """Yield a finding for each PDF font whose order of glyphs would give away hidden text in a copy of the PDF.

    Pages on which removing the font's unused glyphs would not help get a finding too. `drawn` has the pages as they are
    shown, and `seen` the visible text of each. `pictures` and `layered` are the numbers of the pages that become
    images, and of those that have lost a hidden layer.
    """
    kept = [page.obj.Resources for number, page in enumerate(drawn.pages, 1) if number not in pictures]
    if not kept or not (pictures or layered):
        return
    fonts: dict[object, Font] = {}
    users: dict[Font, dict[int, set[int]]] = defaultdict(lambda: defaultdict(set))
    concealed: set[str] = set()
    for number, page in enumerate(drawn.pages, 1):
        stored = _text_of(Painting.of(page, drawn, fonts))
        if number in layered:
            stored = _text_of(Painting.of(original.pages[number - 1], original, {}))
        if number in pictures or number in layered:
            concealed.update(*map(_neighbours, _missing(stored, seen[number - 1])))
        for font, code in _take_drawn(fonts):
            if number not in pictures:
                users[font][code].add(number)
    concealed -= _neighbours("".join(seen).replace(UNKNOWN, ""))
    shared = objects.below(kept)
    for font in fonts.values():
        starts = _spelling_codes(font, concealed)
        if starts and (users[font] or font.spec.objgen in shared):
            yield Concealed(Concealment.UNDRAWN, SPELLING_FONT)
            for number in _betraying_pages(starts, users[font]):
                yield on_page(Concealment.IN_PAGE, SPELLING_FONT, number)


def _take_drawn(fonts: dict[object, Font]) -> Iterator[tuple[Font, int]]:
    for font in fonts.values():
        yield from ((font, code) for code in font.drawn)
        font.drawn.clear()


def _text_of(painting: Painting) -> str:
    return "".join(piece.text for mark in painting.marks for piece in mark.pieces)


def _missing(stored: str, seen: str) -> list[str]:
    if stored == seen:  # comparing long texts is slow
        return []
    changes = SequenceMatcher(None, stored, seen, autojunk=False).get_opcodes()
    return [stored[start:end] for change, start, end, _, _ in changes if change != "equal"]


def _neighbours(text: str) -> set[str]:
    return {first + second for gap in range(1, _REACH + 1) for first, second in zip(text, text[gap:], strict=False)}


def _spelling_codes(font: Font, concealed: set[str]) -> list[int]:
    """Return each character code whose letter and the next code's letter form a pair in `concealed`.

    Consecutive letters such as "ab" are ignored, because any font has them.
    """
    letters = font.letters(font.known_codes)
    pairs = {code: letters[code] + letters.get(code + 1, "") for code in letters}
    return [code for code, pair in pairs.items() if pair in concealed and ord(pair[1]) - ord(pair[0]) != 1]


def _betraying_pages(starts: list[int], users: dict[int, set[int]]) -> list[int]:
    # Removing either letter breaks a pair, so take the letter that is on fewer pages.
    return sorted(set().union(*(min(users[code], users[code + 1], key=len) for code in starts)))
