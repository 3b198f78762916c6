"""Finds the rest of a signature that a black box covers only in part.

The OCR reads neat handwriting as letters, often wrong ones, so it is neither unread ink nor necessarily a known name. A
signature is therefore recognised by position: a few letters that adjoin a box and do not form a sentence.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from nerima_core.files.redaction_engine import fields, names
from nerima_core.files.redaction_engine.characters import PageText, folded
from nerima_core.files.redaction_engine.geometry import Box, Size, turned
from nerima_core.files.redaction_engine.layout import Layout
from nerima_core.files.redaction_engine.lexicon import Lexicon
from nerima_core.files.redaction_engine.patterns import HIRAGANA, KANJI, KATAKANA
from nerima_core.files.redaction_engine.word_search import Hit, hit_at

_WIDEST_GAP = 4.5  # times a letter's size: the OCR may have skipped one of several spaced letters
_USUAL_NAME = 4  # letters; the first three of them often make a name too
_NAME_PART = re.compile(f"[{KANJI}{KATAKANA}{HIRAGANA}A-Za-z]{{1,6}}|[A-Za-z]{{1,20}}")
_INFLECTED = re.compile(f"[{KANJI}][{HIRAGANA}]")  # matches prose such as 隣に住む, but no family name
_CAPTION_ENDINGS = frozenset("地欄名者等")
_CLOSING = re.compile("印|様|殿|さん|氏")
_POST = re.compile(
    "(?:代表|常勤|会計)?(?:監査[役人]?|取締役|[理監幹]事長?)|代表|会計|書記|議長|立会人|(?:議事録)?署名人"
)
_GRAMMAR = re.compile(
    "^(?:[はがをにとのへでも]|から|より|です|ほか|あて|[宛他等外]$)|(?:[はがをにとのへで]|から|より)$"
)


class _Letter(NamedTuple):
    """A character of the page, and whether a black box covers it.

    `box` is rotated so that the line runs to the right.
    """

    place: int
    text: str
    box: Box
    is_covered: bool


def uncovered_parts(layout: Layout, black: Sequence[Box]) -> list[Hit]:
    """Return the still legible parts of signatures that the `black` boxes partly cover. Only OCR pages are searched."""
    if layout.page.how != "ocr" or not black:
        return []
    lexicon = Lexicon()
    found: dict[tuple[int, ...], None] = {}
    for line in _lines(layout, black):
        runs = [list(run) for _, run in groupby(line, lambda letter: letter.is_covered)]
        for index, run in enumerate(runs):
            if run[0].is_covered:
                continue
            before = _text(_after_caption(runs[index - 1])) if index else ""
            after = _text(runs[index + 1]) if index + 1 < len(runs) else ""
            for rest, whole in _neighbours(run, before, after):
                if _is_part_of_name(_text(rest), whole, lexicon):
                    found[tuple(letter.place for letter in rest)] = None
    return [hit_at(layout.page, places) for places in found]


def _lines(layout: Layout, black: Sequence[Box]) -> Iterator[list[_Letter]]:
    """Yield each unbroken run of letters that includes a letter under a black box.

    Runs are built from positions, because handwriting need not follow a printed row.
    """
    page = layout.page
    covered = {place for place in layout.cell_at if any(box.holds(*page.characters[place].box.middle) for box in black)}
    for turn in sorted({layout.cell_at[place].turn for place in covered}):
        letters = [
            _Letter(place, folded(character.text), turned(character.box, Size(0, 0), turn), place in covered)
            for place, character in enumerate(page.characters)
            if layout.cell_at.get(place) not in layout.ruby
        ]
        letters.sort(key=lambda letter: letter.box.middle[0])
        waiting = {place for place in covered if layout.cell_at[place].turn == turn}
        for start in letters:
            if start.place not in waiting:
                continue
            level = [letter for letter in letters if _is_level(start.box, letter.box)]
            for stretch in _stretches(page, level):
                if start in stretch:
                    waiting -= {letter.place for letter in stretch}
                    yield stretch


def _is_level(first: Box, second: Box) -> bool:
    return abs(first.middle[1] - second.middle[1]) <= max(first.height, second.height) / 2


def _stretches(page: PageText, letters: Sequence[_Letter]) -> Iterator[list[_Letter]]:
    stretch: list[_Letter] = []
    for letter in letters:
        if stretch and not _continues_run(page, stretch[-1], letter):
            yield stretch
            stretch = []
        stretch.append(letter)
    yield stretch


def _continues_run(page: PageText, last: _Letter, letter: _Letter) -> bool:
    if not (last.text + letter.text).isalpha() or _gap(last, letter) > _WIDEST_GAP:
        return False
    middles = page.characters[last.place].box.middle, page.characters[letter.place].box.middle
    return not any(rule.parts(*middles) for rule in page.rules)


def _gap(last: _Letter, letter: _Letter) -> float:
    return (letter.box.left - last.box.right) / max(1.0, last.box.height, letter.box.height)


def _neighbours(run: list[_Letter], before: str, after: str) -> Iterator[tuple[list[_Letter], str]]:
    """Yield the visible letters of `run` that may continue a blacked-out signature, each with the name they would form.

    `before` and `after` are the blacked-out texts on either side of `run`. Field labels are left out.
    """
    if before:
        end = next((cut for cut in range(len(run)) if _is_caption(_text(run[cut:]))), len(run))
        yield run[:end], before + _text(run[:end])
    if after:
        rest = _after_caption(run)
        if not _INFLECTED.search(_text(rest)):
            yield rest, _text(rest) + after


def _after_caption(run: list[_Letter]) -> list[_Letter]:
    cut = next((cut for cut in range(len(run), 0, -1) if _is_caption(_text(run[:cut]))), 0)
    return [] if cut and _text(run[cut:]) in _CAPTION_ENDINGS else run[cut:]


def _is_caption(text: str) -> bool:
    is_label = len(text) > 1 and (fields.is_label(text) or names.is_role_or_label(text) or _POST.fullmatch(text))
    return bool(is_label or _CLOSING.fullmatch(text))


def _is_part_of_name(rest: str, whole: str, lexicon: Lexicon) -> bool:
    if not _NAME_PART.fullmatch(rest) or names.is_addressed(rest, 0):
        return False
    if lexicon.split(whole):
        return True
    if _GRAMMAR.search(rest) or names.is_role_or_label(rest):
        return False
    if rest.isascii():
        return whole[0].isascii() and whole[-1].isascii()
    # The dictionary splits misread letters into one-letter words, whereas a printed remark has longer words.
    is_remark = lexicon.is_ordinary(rest, 0, len(rest)) and lexicon.words(rest)[0].end > 1
    is_beside_full_name = len(whole) > _USUAL_NAME and lexicon.split(whole.replace(rest, "", 1))
    return not (is_remark or is_beside_full_name)


def _text(letters: Sequence[_Letter]) -> str:
    return "".join(letter.text for letter in letters)
