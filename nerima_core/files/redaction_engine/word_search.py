"""Locates a word and its reading (ふりがな) on a page, for the search, the suggestions and the comparison."""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import product
from typing import NamedTuple

from nerima_core.files.redaction_engine import lexicon, names
from nerima_core.files.redaction_engine.characters import PageText, comparable, folded
from nerima_core.files.redaction_engine.geometry import Box, Size, bounding_box, turned
from nerima_core.files.redaction_engine.layout import KANA, Cell, Layout
from nerima_core.files.redaction_engine.patterns import HIRAGANA, KANJI, KATAKANA

READING_NOTE = "ふりがな「{}」を含む"
LONGEST_WORD = 60  # characters; a longer text will not recur, though the names in it may
_CONTEXT = 15  # characters
_SHORTEST_LINE = 8  # characters; a shorter one is an entry of a list, and 山田 over 中村 is no 田中
_LABEL = r"\(?(?:氏名)?(?:[フふ] ?[リり] ?[ガがカ] ?[ナな]|(?:よみ|読み|ヨミ)(?:がな|ガナ|方)?|カナ(?:氏名)?|かな)\)?"
_READING = rf"(?P<kana>[{KANA}][{KANA} ・]*)"
_LINE = re.compile(rf"(?P<label>{_LABEL}[ :]+|フリガナ|ふりがな)?(?P<bracket>\()? ?{_READING}\)?")
_REST = rf"[{KANJI} ]{{0,5}}(?:さん|さま|くん|ちゃん)? ?"  # the rest of a name whose first half is the word
_IN_BRACKETS = re.compile(rf"{_REST}[(〔\[【《〈<] ?(?:{_LABEL}[ :]+)?{_READING}[)〕\]】》〉>、,/]")
_AFTER = re.compile(rf"{_REST}(?:{_LABEL}[ :]+|(?<= )(?=[{KATAKANA} ]{{4,}}$)){_READING}")
# matches cells joined by |; a form may have a cell for each kana
_AFTER_LABEL = re.compile(rf"(?:^|\|){_LABEL}((?:\|[{KANA} ]+)*)$")
_BEFORE_BRACKETS = re.compile(rf"(?P<kana>[{KATAKANA}][{KATAKANA} ・]+)\($")
_HAS_SOUND = re.compile(f"(?=.*[{KANJI}])[{KANJI}{KANA}]{{3,8}}")
_COULD_BE_PROSE = re.compile(f"[{HIRAGANA}]{{1,5}}|..?")  # a reading this short may occur inside other words
_OVERREACH = re.compile(  # punctuation, honorifics and particles that a box covers beside its word
    rf"^[、。「『(（]+|(?<=[{KANJI}{KATAKANA}])(?:さん|様|氏|くん|ちゃん)?(?:[(（【][{KANA}ｦ-ﾟ・･]*)?[)）】」』]?[はがをにとのへでも]?[、。]?$"
)


class Hit(NamedTuple):
    """A piece of text found on a page, with the text before and after it.

    `boxes` has one box for each line. `places` are indexes into the page's character list.
    """

    boxes: list[Box]
    before: str
    text: str
    after: str
    places: tuple[int, ...]


def hit_at(page: PageText, places: Sequence[int]) -> Hit:
    """Return a Hit for the page's characters at the indexes `places`, which must not be empty."""
    first, last, characters = places[0], places[-1] + 1, [page.characters[place] for place in places]
    parts = page.characters[max(0, first - _CONTEXT) : first], characters, page.characters[last : last + _CONTEXT]
    before, text, after = ("".join(one.text for one in part) for part in parts)
    return Hit(page.boxes(places), before, text, after, tuple(places))


def occurrences(layout: Layout, word: str, *, is_reading: bool = False) -> list[Hit]:
    """Return every occurrence of the word on the page, ignoring character width and the kind of kana.

    The word may be letter-spaced, vertical, or broken over a line or page. With `is_reading`, a short match must be a
    separate word.
    """
    wanted = comparable(folded(word))
    is_kana = re.fullmatch(f"[{KANA}・]+", wanted)
    wanted = wanted.replace("・", "") if is_kana else wanted
    if not wanted or not layout.alphabet.issuperset(wanted):  # skips the costly layout analysis on most pages
        return []
    pattern = re.compile(("[ ・]*" if is_kana or len(wanted) > 2 else " ?").join(map(re.escape, wanted)))
    found = {
        passage.at(*match.span())
        for passage in [*layout.passages, layout.whole, *layout.upright, *layout.page_break_passages]
        for match in pattern.finditer(passage.comparable)
        if not (is_reading and _COULD_BE_PROSE.fullmatch(passage.text, *match.span()))
        or names.is_separate_word(passage.text, *match.span())
    }
    if not (is_reading and _COULD_BE_PROSE.fullmatch(folded(word))):
        for places in _wrapped(layout, wanted):
            if not set(places) <= set().union(*found):
                found.add(places)
    hits = (hit_at(layout.page, places) for places in sorted(found) if places)
    return [hit._replace(text=word) if len(folded(hit.text)) < len(wanted) else hit for hit in hits]


def _wrapped(layout: Layout, word: str) -> Iterator[tuple[int, ...]]:
    """Yield the character indexes of each occurrence of the word that wraps over a line break within a column.

    In reading order, the other columns' text comes between its halves.
    """
    for cell, line in layout.alone.items():
        if word[0] not in line.comparable or (len(word) < 3 and len(cell.places) < _SHORTEST_LINE):
            continue
        for cut in range(1, len(word)):
            head, tail = (" ?".join(map(re.escape, half)) for half in (word[:cut], word[cut:]))
            for end in re.finditer(f"{head}(?![^ ])", line.comparable):
                for below in (layout.alone[one] for row in cell.next_lines() for one in row):
                    starts = re.finditer(f"(?<![^ ]){tail}", below.comparable)
                    first = line.at(*end.span())
                    rests = (below.at(*start.span()) for start in starts)
                    yield from (first + rest for rest in rests if _begins_line(layout, first[-1], rest[0]))


def _begins_line(layout: Layout, end: int, start: int) -> bool:
    """Return whether the character at index `start` begins the line after the one ending at `end`, in
    the same column.
    """
    upper, lower = layout.cell_at[end], layout.cell_at[start]
    last, em = upper.places.index(end), upper.em
    left = lower.boxes[lower.places.index(start)].left
    if start == lower.places[0]:
        at = lower.row.index(lower)
        if at == 0 or (lower.row[at - 1].box.right < upper.box.left and left < upper.boxes[last].right):
            return True
    # Columns one space apart share a cell. Then require a long line that starts directly above, allowing for an indent.
    line = layout.alone[upper]
    starts = (upper.places.index(line.places[word.start()][0]) for word in re.finditer("[^ ]+", line.text))
    return any(last - at + 1 >= _SHORTEST_LINE and -0.5 < (upper.boxes[at].left - left) / em < 1.5 for at in starts)


def near_matches(layout: Layout, word: str) -> list[Hit]:
    """Return the matches where the OCR may have read the word with one letter wrong, missing or added.

    Exact occurrences are excluded.
    """
    wanted = comparable(folded(word))
    if layout.page.how == "text" or len(wanted) < 2 or len(set(wanted) - layout.alphabet) > 1:
        return []
    taken = {at for hit in occurrences(layout, word) for at in hit.places}
    passages, hits = [*layout.passages, *layout.spread, *layout.upright, layout.whole], []
    for pattern, passage in product(_misreadings(wanted), passages):
        for match in re.finditer(pattern, passage.comparable):
            places = passage.at(*match.span())
            if not taken.isdisjoint(places) or _is_other_word(passage.text, *match.span(), wanted):
                continue
            # Across a line break, a wrong first or last letter more likely belongs to another word.
            if (match[0][0], match[0][-1]) == (wanted[0], wanted[-1]) or _is_straight(layout, places, len(wanted)):
                taken.update(places)
                hits.append(hit_at(layout.page, places))
    return sorted(hits, key=lambda hit: hit.places)


def _is_straight(layout: Layout, places: Sequence[int], length: int) -> bool:
    lines = layout.lines_of(places)
    return len(lines) == 1 or (length > 3 and all(len(line.places) > 1 for line in lines))


def _misreadings(word: str) -> list[str]:
    """Return regexes for the word with one letter added, replaced or dropped, in that order.

    A two-letter word gets only the first, since one matching letter proves nothing.
    """
    letters, places = list(map(re.escape, word)), range(len(word))
    ways = [[[*letters[:at], "[^ ]" if word[2:] else r"[^\w ]", *letters[at:]] for at in places[1:]]]
    if len(word) > 2:
        ways += [[[*letters[:at], *other, *letters[at + 1 :]] for at in places] for other in (["[^ ]"], [])]
    return ["|".join(map(" ?".join, some)) for some in ways]


def _is_other_word(text: str, start: int, end: int, word: str) -> bool:
    """Return whether a near match of a three-letter name is only its surname followed by a title or a particle.

    野口さん, 野口は and 野口課長 are not misreadings of 野口誠.
    """
    rest = start + len(word) - 1 + text.count(" ", start, end)
    is_cut = len(word) == 3 and comparable(text[start:rest]).replace(" ", "") == word[:-1]
    return is_cut and (
        names.is_addressed(text, rest) or bool(re.match("[はがをにとのもへやで]|から|より", text[rest:]))
    )


def matching_readings(layout: Layout, words: Iterable[str]) -> set[str]:
    """Return the kana strings anywhere on the page that are a possible reading of one of the words.

    Only words of three to eight kanji or kana, with at least one kanji, are tried. Readings of fewer than five kana are
    ignored, since they could be any word.
    """
    kana = comparable(layout.letters).replace("・", "")
    plain, wanted = kana.translate(lexicon.UNVOICED), filter(_HAS_SOUND.fullmatch, map(folded, words))
    return {
        kana[slice(*one.span())]
        for word in wanted
        for one in lexicon.reading_pattern(word).finditer(plain)
        if one[0][4:]
    }


def readings(layout: Layout, place: Hit) -> list[Hit]:
    """Return the readings printed for the word at `place`: its ruby, kana in brackets, or a フリガナ line or column."""
    if not re.search(f"[{KANJI}A-Za-z]", folded(place.text)):
        return []
    beside = (one for line in layout.lines_of(place.places) for one in _readings_above_or_below(layout, line))
    hits = (hit_at(layout.page, places) for places in sorted({*_inline_readings(layout, place), *beside}) if places)
    return [
        hit for hit in hits if not names.is_role_or_label(text := folded(hit.text)) and not re.fullmatch(_LABEL, text)
    ]


def with_readings(layout: Layout, place: Hit) -> tuple[list[Box], str]:
    """Return the boxes that cover a word and its printed kana pronunciation, and that kana text ("" if none)."""
    found = readings(layout, place)
    reading = "".join({comparable(folded(one.text)): one.text for one in found}.values())
    return [box for one in (place, *found) for box in one.boxes], reading


def word_at(page: PageText, boxes: Sequence[Box]) -> tuple[str, str]:
    """Return the word under these redaction boxes, and its pronunciation in kana as printed on the page.

    The boxes need not cover the kana. The pronunciation is "" if none is found.
    """
    layout = Layout(page)
    places = [at for at, one in enumerate(page.characters) if any(box.holds(*one.box.middle) for box in boxes)]
    places = [at for at in places if layout.cell_at.get(at) not in layout.ruby] or places
    text = "".join(page.characters[at].text for at in places)
    word = bare if len(bare := _OVERREACH.sub("", text)) > 1 else text
    own = (hit for hit in occurrences(layout, word) if hit.places[0] in places)
    return word, next((with_readings(layout, hit)[1] for hit in own), "")


def passage_at(page: PageText, boxes: Sequence[Box]) -> str:
    """Return all the text under these redaction boxes.

    Gaps are kept and 。 is added after each passage, so that it is clear where a name ends.
    """
    under = {at for at, one in enumerate(page.characters) if any(box.holds(*one.box.middle) for box in boxes)}
    cells = (zip(one.text, one.places, strict=True) for one in Layout(page).passages)
    texts = ("".join(letter if under.issuperset(places) else " " for letter, places in one).strip() for one in cells)
    return "".join(f"{text}。" for text in texts if text)


def _inline_readings(layout: Layout, word: Hit) -> Iterator[tuple[int, ...]]:
    """Yield the character indexes of the word's readings on its own line: in brackets, or right after it.

    On a page with a フリガナ label, the fields next to the word's are checked too.
    """
    first, last = word.places[0], word.places[-1]
    for passage in (one for one in [*layout.passages, layout.whole] if last in one.offsets):
        start, end = passage.offsets.get(first, 0), passage.offsets[last] + 1
        before = _BEFORE_BRACKETS.search(passage.text, max(0, start - 30), start)
        matches = [_IN_BRACKETS.match(passage.text, end), before]
        if passage is not layout.whole:
            matches.append(_AFTER.match(passage.text, end))
        yield from (passage.at(*match.span("kana")) for match in matches if match)
    cell = layout.cell_at[last]
    if len(cell.places) < len(word.places) + 5 and re.search(_LABEL, layout.whole.text):
        row = [layout.alone[one] for one in cell.row if not re.fullmatch(_LABEL, layout.alone[one].text)]
        at = row.index(layout.alone[cell]) if layout.alone[cell] in row else len(row)
        for passage in [*row[at + 1 : at + 2], *row[:at][-1:]]:
            if (match := _LINE.fullmatch(passage.text)) and len(match["kana"]) > max(2, len(word.places)):
                yield passage.at(*match.span("kana"))
                break


def _readings_above_or_below(layout: Layout, word: Cell) -> list[tuple[int, ...]]:
    """Return the character indexes of the kana readings above one line of a word, or failing that below it.

    In vertical writing, "above" is to the right.
    """
    characters, line, em = layout.page.characters, word.box, word.em

    def framed(*places: int) -> Box:
        return turned(bounding_box(characters[at].box for at in places), Size(0, 0), word.turn)

    rest = (at for at in layout.cell_at[word.places[0]].places if at not in word.places)
    kanji = (framed(at) for at in rest if re.match(f"[{KANJI}]", characters[at].text))
    neighbours = [one for one in kanji if line.top < one.middle[1] < line.bottom]
    over: list[tuple[int, ...]] = []
    under: list[tuple[int, ...]] = []
    for cell, passage in layout.alone.items():
        if not (match := _LINE.fullmatch(passage.text)) or word.places[0] in cell.places:
            continue
        places = passage.at(*match.span("kana"))
        called = _AFTER_LABEL.search("|".join(layout.alone[one].text for one in cell.row[: cell.row.index(cell)]))
        kana, reach = framed(*places), em * (4 + 1.5 * len(called[1]) if called else 4 if match["label"] else 0.3)
        gap = max(line.top - kana.bottom, kana.top - line.bottom) / em
        if kana.right < line.left - reach or kana.left > line.right + reach or not -0.5 < gap < 3:
            continue
        is_small, is_over = kana.height < 0.9 * em, kana.top < line.top
        side = over if is_over else under
        if called or match["label"] or (match["bracket"] and gap < 1.2):
            side.append(places)
        # ruby; leave out what belongs to adjacent kanji
        elif is_small and gap < 0.6 and (is_over or cell not in layout.ruby):
            middles = {at: framed(at).middle[0] for at in places}
            side.append(tuple(at for at, x in middles.items() if not any(a.left < x < a.right for a in neighbours)))
        elif is_over and gap < 1.5 and not neighbours and (is_small or re.search(f"[{KATAKANA} ]", match["kana"])):
            over.append(places)
    return over or under
