"""Where a word stands on a page, and where its reading does: for the search, the suggestions and the comparison."""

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
LONGEST_WORD = 60  # a passage stands nowhere else, though the names in it do
_CONTEXT = 15  # characters
_SHORTEST_LINE = 8  # characters; a shorter one is an entry of a list, and 山田 over 中村 is no 田中
_LABEL = r"\(?(?:氏名)?(?:[フふ] ?[リり] ?[ガがカ] ?[ナな]|(?:よみ|読み|ヨミ)(?:がな|ガナ|方)?|カナ(?:氏名)?|かな)\)?"
_READING = rf"(?P<kana>[{KANA}][{KANA} ・]*)"
_LINE = re.compile(rf"(?P<label>{_LABEL}[ :]+|フリガナ|ふりがな)?(?P<bracket>\()? ?{_READING}\)?")
_REST = rf"[{KANJI} ]{{0,5}}(?:さん|さま|くん|ちゃん)? ?"  # of the name, when the word is its first half
_IN_BRACKETS = re.compile(rf"{_REST}[(〔\[【《〈<] ?(?:{_LABEL}[ :]+)?{_READING}[)〕\]】》〉>、,/]")
_AFTER = re.compile(rf"{_REST}(?:{_LABEL}[ :]+|(?<= )(?=[{KATAKANA} ]{{4,}}$)){_READING}")
_AFTER_LABEL = re.compile(rf"(?:^|\|){_LABEL}((?:\|[{KANA} ]+)*)$")  # of cells; a form may have one for each kana
_BEFORE_BRACKETS = re.compile(rf"(?P<kana>[{KATAKANA}][{KATAKANA} ・]+)\($")
_HAS_SOUND = re.compile(f"(?=.*[{KANJI}])[{KANJI}{KANA}]{{3,8}}")
_COULD_BE_PROSE = re.compile(f"[{HIRAGANA}]{{1,5}}|..?")  # of a reading, inside other words
_OVERREACH = re.compile(  # what a box takes in beside its word
    rf"^[、。「『(（]+|(?<=[{KANJI}{KATAKANA}])(?:さん|様|氏|くん|ちゃん)?(?:[(（【][{KANA}ｦ-ﾟ・･]*)?[)）】」』]?[はがをにとのへでも]?[、。]?$"
)


class Hit(NamedTuple):
    """Words on a page, with what stands around them. `boxes` has one for each line, `places` index the page's list."""

    boxes: list[Box]
    before: str
    text: str
    after: str
    places: tuple[int, ...]


def hit_at(page: PageText, places: Sequence[int]) -> Hit:
    """The characters at these places; at least one."""
    first, last, characters = places[0], places[-1] + 1, [page.characters[place] for place in places]
    parts = page.characters[max(0, first - _CONTEXT) : first], characters, page.characters[last : last + _CONTEXT]
    before, text, after = ("".join(one.text for one in part) for part in parts)
    return Hit(page.boxes(places), before, text, after, tuple(places))


def occurrences(layout: Layout, word: str, *, is_reading: bool = False) -> list[Hit]:
    """Wherever the word stands, in any width and kind of kana: spaced, upright, or over the end of a line or page."""
    wanted = comparable(folded(word))
    is_kana = re.fullmatch(f"[{KANA}・]+", wanted)
    wanted = wanted.replace("・", "") if is_kana else wanted
    if not wanted or not layout.alphabet.issuperset(wanted):  # spares most pages their layout
        return []
    pattern = re.compile(("[ ・]*" if is_kana or len(wanted) > 2 else " ?").join(map(re.escape, wanted)))
    found = {
        passage.at(*match.span())
        for passage in [*layout.passages, layout.whole, *layout.upright, *layout.overleaf]
        for match in pattern.finditer(passage.comparable)
        if not (is_reading and _COULD_BE_PROSE.fullmatch(passage.text, *match.span()))
        or names.is_own_word(passage.text, *match.span())
    }
    if not (is_reading and _COULD_BE_PROSE.fullmatch(folded(word))):
        for places in _wrapped(layout, wanted):
            if not set(places) <= set().union(*found):
                found.add(places)
    hits = (hit_at(layout.page, places) for places in sorted(found) if places)
    return [hit._replace(text=word) if len(folded(hit.text)) < len(wanted) else hit for hit in hits]


def _wrapped(layout: Layout, word: str) -> Iterator[tuple[int, ...]]:
    """Over the end of a line in one of several columns, where the other columns' text stands between its halves."""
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
    """Whether the character at `start` begins the next line of the column in which a line has its `end`."""
    upper, lower = layout.cell_at[end], layout.cell_at[start]
    last, em = upper.places.index(end), upper.em
    left = lower.boxes[lower.places.index(start)].left
    if start == lower.places[0]:
        at = lower.row.index(lower)
        if at == 0 or (lower.row[at - 1].box.right < upper.box.left and left < upper.boxes[last].right):
            return True
    # Columns with one blank between them share a cell. Then a whole line begins straight above, or is indented.
    line = layout.alone[upper]
    starts = (upper.places.index(line.places[word.start()][0]) for word in re.finditer("[^ ]+", line.text))
    return any(last - at + 1 >= _SHORTEST_LINE and -0.5 < (upper.boxes[at].left - left) / em < 1.5 for at in starts)


def near_matches(layout: Layout, word: str) -> list[Hit]:
    """Where the OCR may have read the word with one letter wrong, missing or added; no place of the word itself."""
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
            # Over the end of a line, a wrong first or last letter is rather a neighbour.
            if (match[0][0], match[0][-1]) == (wanted[0], wanted[-1]) or _is_straight(layout, places, len(wanted)):
                taken.update(places)
                hits.append(hit_at(layout.page, places))
    return sorted(hits, key=lambda hit: hit.places)


def _is_straight(layout: Layout, places: Sequence[int], length: int) -> bool:
    lines = layout.lines_of(places)
    return len(lines) == 1 or (length > 3 and all(len(line.places) > 1 for line in lines))


def _misreadings(word: str) -> list[str]:
    """Patterns, the longer first. Of two letters, one alone says nothing."""
    letters, places = list(map(re.escape, word)), range(len(word))
    ways = [[[*letters[:at], "[^ ]" if word[2:] else r"[^\w ]", *letters[at:]] for at in places[1:]]]
    if len(word) > 2:
        ways += [[[*letters[:at], *other, *letters[at + 1 :]] for at in places] for other in (["[^ ]"], [])]
    return ["|".join(map(" ?".join, some)) for some in ways]


def _is_other_word(text: str, start: int, end: int, word: str) -> bool:
    """野口さん, 野口は and 野口課長 are no misreadings of 野口誠."""
    rest = start + len(word) - 1 + text.count(" ", start, end)
    is_cut = len(word) == 3 and comparable(text[start:rest]).replace(" ", "") == word[:-1]
    return is_cut and (
        names.is_addressed(text, rest) or bool(re.match("[はがをにとのもへやで]|から|より", text[rest:]))
    )


def spoken(layout: Layout, words: Iterable[str]) -> set[str]:
    """The kana on the page that sound like one of the words, wherever they stand. Fewer than five may be any word."""
    kana = comparable(layout.letters).replace("・", "")
    plain, wanted = kana.translate(lexicon.UNVOICED), filter(_HAS_SOUND.fullmatch, map(folded, words))
    return {kana[slice(*one.span())] for word in wanted for one in lexicon.sounds(word).finditer(plain) if one[0][4:]}


def readings(layout: Layout, place: Hit) -> list[Hit]:
    """What tells how the word at this place is read: its ruby, kana in brackets, a フリガナ line or column."""
    if not re.search(f"[{KANJI}A-Za-z]", folded(place.text)):
        return []
    beside = (one for line in layout.lines_of(place.places) for one in _beside(layout, line))
    hits = (hit_at(layout.page, places) for places in sorted({*_in_line(layout, place), *beside}) if places)
    return [hit for hit in hits if not names.is_no_name(text := folded(hit.text)) and not re.fullmatch(_LABEL, text)]


def with_readings(layout: Layout, place: Hit) -> tuple[list[Box], str]:
    """The boxes that hide the word and its reading, and that reading if it has one."""
    found = readings(layout, place)
    reading = "".join({comparable(folded(one.text)): one.text for one in found}.values())
    return [box for one in (place, *found) for box in one.boxes], reading


def word_at(page: PageText, boxes: Sequence[Box]) -> tuple[str, str]:
    """The word that these boxes withhold, and its reading, whether that is under them or not."""
    layout = Layout(page)
    places = [at for at, one in enumerate(page.characters) if any(box.holds(*one.box.middle) for box in boxes)]
    places = [at for at in places if layout.cell_at.get(at) not in layout.ruby] or places
    text = "".join(page.characters[at].text for at in places)
    word = bare if len(bare := _OVERREACH.sub("", text)) > 1 else text
    own = (hit for hit in occurrences(layout, word) if hit.places[0] in places)
    return word, next((with_readings(layout, hit)[1] for hit in own), "")


def passage_at(page: PageText, boxes: Sequence[Box]) -> str:
    """All that these boxes withhold, with its gaps and with 。 after each cell, which tell where a name ends."""
    under = {at for at, one in enumerate(page.characters) if any(box.holds(*one.box.middle) for box in boxes)}
    cells = (zip(one.text, one.places, strict=True) for one in Layout(page).passages)
    texts = ("".join(letter if under.issuperset(places) else " " for letter, places in one).strip() for one in cells)
    return "".join(f"{text}。" for text in texts if text)


def _in_line(layout: Layout, word: Hit) -> Iterator[tuple[int, ...]]:
    """In brackets or after it; on a page that asks for フリガナ, also in the fields next to the word's."""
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


def _beside(layout: Layout, word: Cell) -> list[tuple[int, ...]]:
    """Kana over one line of a word (to the right of an upright one), or else under it."""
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
        elif is_small and gap < 0.6 and (is_over or cell not in layout.ruby):  # ruby, but for that of the neighbours
            middles = {at: framed(at).middle[0] for at in places}
            side.append(tuple(at for at, x in middles.items() if not any(a.left < x < a.right for a in neighbours)))
        elif is_over and gap < 1.5 and not neighbours and (is_small or re.search(f"[{KATAKANA} ]", match["kana"])):
            over.append(places)
    return over or under
