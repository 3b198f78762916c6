"""Finds indirect mentions of a withheld word: half of a name, its reading, or another spelling of a number."""

import re
import unicodedata
from collections.abc import Collection, Iterable, Iterator

import jaconv

from nerima_core.files.redaction_engine import addresses, name_parts, names, patterns
from nerima_core.files.redaction_engine.characters import comparable, folded
from nerima_core.files.redaction_engine.layout import Layout, Passage
from nerima_core.files.redaction_engine.lexicon import NAMES, PLACE, SURNAME, UNVOICED, Lexicon, reading_pattern
from nerima_core.files.redaction_engine.patterns import DATE, HIRAGANA, KANJI, KATAKANA, NUMERAL, Span, kanji_to_digits
from nerima_core.files.redaction_engine.word_search import Hit, hit_at

_ROMAJI = r"\b(?!(?:to|re|no|date|name)\b)(?:[b-dfghjkmnprstwyz]{0,3}[aiueoōūôû]){1,8}[nh]?\b"
_IN_ROMAJI = re.compile(f"{_ROMAJI}(?:[ .]{_ROMAJI})?", re.IGNORECASE)
_IN_KATAKANA = re.compile(f"[{KATAKANA}]{{2,}}(?:[ ・][{KATAKANA}]{{2,}})?|[{KATAKANA}](?: [{KATAKANA}]\\b)+")
_IN_HIRAGANA = re.compile(f"[{HIRAGANA}]{{2}} ?(?:さん|さま|ちゃん|くん|様|君)|[{HIRAGANA}] [{HIRAGANA}]")
_KANA_AS_NAME = re.compile(  # before a title, or as the actor of a sentence
    f"(?<![{KATAKANA}])[{KATAKANA}]{{2,}}(?=より|から)|(?:(?<![{HIRAGANA}{KANJI}])|(?<=の))"
    f"(?:[{HIRAGANA}]{{2,6}}(?=先生|氏|殿)|[{HIRAGANA}]{{3,6}}?(?=[はが]|より|から))"
)
_SHORT_ENTRY = 10  # characters; in a longer text, a lone 南 or 金 is more likely an ordinary word
_NUMBER = re.compile(rf"[{NUMERAL}](?:[-ー()]?[{NUMERAL}]){{6,}}")


class Mentions:
    """Finds indirect mentions of the withheld `words`, such as half of a name or its reading in kana or romaji.

    `kana` are the readings recorded with the redactions. `own` is the requester's own data: their address, and a name
    part that they share with a withheld name, do not count unless that part was withheld by itself.
    """

    def __init__(self, words: Collection[str], kana: Collection[str] = (), own: Collection[str] = ()) -> None:
        self._lexicon = lexicon = Lexicon()
        shared = {part for one in own for part in _own_parts(one, lexicon)}
        spaced = (" ".join(map(folded, word.split())) for word in words)
        self._names = {folded(name) for word in spaced for name in self._names_in(word)}
        words, own = {*map(folded, words)}, {*map(folded, own)}
        self.own = own
        self._values = {
            value for word in words for (start, end), value in _dates_and_numbers(word) if end - start > len(word) - 5
        }
        self._homes = {home for word in words for _, home in self._addresses(word)}
        self._own_homes = {home for one in own for _, home in self._addresses(one)}
        cuts = [name_parts.name_splits(name, lexicon) for name in self._names]
        people = [one for likely, _ in cuts for one in likely]
        whole = (name for name in self._names if lexicon.kinds(name) & NAMES or len(name) == 1 or name not in words)
        people += [(name,) for name in whole]
        self._halves = {half for one in people for half in one} - (shared - words)
        possible = {half for _, others in cuts for one in others for half in one} - shared - self._halves
        self._wanted = self._halves | possible
        self._doubtful = {half for half in possible if len(half) == 1 or not lexicon or lexicon.kinds(half)}
        self._doubtful -= {one for one in possible if one.isascii()}  # the dictionary has SMITH as a word
        ways = {reading_pattern(half).pattern for half in self._halves}
        readings = {*map(_sound, kana)} - {*map(_sound, own)}
        for surname, given in (map(reading_pattern, one) for one in people if len(one) == 2):
            rests = (one[head.end() :] for one in readings if (head := surname.match(one)))
            rare = [re.escape(rest) for rest in rests if rest[1:] and not given.fullmatch(rest)]
            for way in (given.pattern, *rare):
                ways |= {surname.pattern + way, way + surname.pattern, *rare}
        self._sound = re.compile("|".join(sorted(ways)) or "(?!)")
        # Latin letters need not show that a vowel is long.
        self._latin = re.compile(re.sub(f"(?<=[{KATAKANA}])[ウオ]", r"\g<0>?", self._sound.pattern))

    def on(self, layout: Layout) -> list[Hit]:
        """Return the indirect mentions of the withheld words on a page, whether or not a redaction box covers them."""
        passages = layout.passages if self._names or self._values or self._homes else ()
        found = {one.at(*span) for one in passages for span in (*self._respelt(one.text), *self._named(one.text))}
        if parts := [one for one in self._wanted if layout.alphabet.issuperset(comparable(one))]:
            spaced = (layout.passage(one.cells, has_every_gap=True) for one in passages)
            found.update(places for one in spaced for places in self._parts(one, parts))
            longer = [part for part in parts if len(part) > 1]
            found.update(places for one in (*layout.spread, *layout.upright) for places in self._parts(one, longer))
            broken = (
                places for one in (layout.whole, *layout.page_break_passages) for places in self._parts(one, longer)
            )
            found.update(places for places in broken if places and _first_piece(layout, places) not in longer)
        return [hit_at(layout.page, places) for places in sorted(found)]

    def _names_in(self, word: str) -> Iterator[str]:
        """Yield the personal names in a withheld text.

        That is the text itself if it can be a name, and any name that was redacted along with a title or a whole row.
        """
        lexicon = self._lexicon
        taken = {at for span in addresses.addresses(word, lexicon) for at in range(*span)}
        spans = [(a, b) for a, b in names.names(word, lexicon) if a not in taken]
        for start, end in spans:
            if not _is_inside((start, end), spans) and not names.is_in_organization_or_law_name(
                word, start, end, lexicon
            ):
                yield word[start:end]
        if names.is_name_shaped(word) and not any(names.is_addressed(word, end) for _, end in spans):
            yield word
        for letter in set(word) if len(word) < _SHORT_ENTRY and not taken else ():  # 林は, ○林, 森、林
            is_surname = lexicon.sense_as_name(letter) == SURNAME
            if is_surname and any(not is_half for _, is_half in name_parts.places(word, letter, lexicon)):
                yield letter

    def _parts(self, passage: Passage, parts: Collection[str]) -> Iterator[tuple[int, ...]]:
        """Yield the character indexes of each place in the passage where one of `parts` is used as a name.

        A part that stands there as half of a full name counts only if it was withheld by itself.
        """
        breaks = {passage.offsets.get(cell.places[0], 0) for cell in passage.cells}
        spans = [
            span
            for part in parts
            for span, is_half in name_parts.places(
                passage.text, part, self._lexicon, needs_title=part in self._doubtful, breaks=breaks
            )
            if not is_half or part in self._names
        ]
        return (passage.at(*span) for span in spans if not _is_inside(span, spans))

    def _respelt(self, text: str) -> Iterator[Span]:
        yield from (span for span, value in _dates_and_numbers(text) if value in self._values)
        if near := [one for one in self._homes if one[0] in text]:
            for span, home in self._addresses(text):
                is_own = any(one[: len(home)] == home for one in self._own_homes)
                # either may lack the room number
                if not is_own and any(one[: len(home)] == home[: len(one)] for one in near):
                    yield span

    def _addresses(self, text: str) -> Iterator[tuple[Span, tuple[str, ...]]]:
        """Yield (span, key) for the addresses of homes in the text.

        The key is the end of the town's name, then its numbers.

        An address with just one number of one or two digits is taken for a district (丁目), which is nobody's home, and
        is skipped.
        """
        for start, end in addresses.addresses(text, self._lexicon):
            plain = addresses.plain(text[start:end].replace(" ", ""))
            if house := re.search(r"(\D{1,2})(\d+-\d.*|\d{3}.*)", plain):
                yield (start, end), (house[1], *re.findall(r"\d+", house[2]))

    def _named(self, text: str) -> Iterator[Span]:
        for word in _IN_ROMAJI.finditer(re.sub(r"[^ -ſ]|\d", "/", text).replace("_", ".")):
            if not re.fullmatch("[a-z]+|..", word[0]) and any(map(self._latin.fullmatch, _latin_sounds(word[0]))):
                yield word.span()
        spans = [one.span() for one in _IN_KATAKANA.finditer(text) if self._sounds_like_withheld_name(one[0])]
        sure = [(0, len(text)), *(one.span() for one in _KANA_AS_NAME.finditer(text))]  # or alone in its cell
        sure = [(a, b) for a, b in sure if b - a > 1 and self._sounds_like_withheld_name(text[a:b])]
        if not (spans or sure or _IN_HIRAGANA.search(text)):  # avoids a dictionary lookup for most passages
            return
        # A name that is also an ordinary word, such as モリ, counts only if its sentence uses it as a name.
        spans = [(a, b) for a, b in spans if self._lexicon.kinds(text[a:b]) <= {*NAMES, PLACE}]
        spans += [*sure, *names.names(text, self._lexicon)]
        for start, end in spans:
            is_part = _is_inside((start, end), spans) and not text.startswith("より", end)  # of another's name
            if (
                self._sounds_like_withheld_name(text[start:end])
                and not is_part
                and not names.is_in_organization_or_law_name(text, start, end, self._lexicon)
            ):
                yield start, end

    def _sounds_like_withheld_name(self, word: str) -> bool:
        return bool(self._sound.fullmatch(_sound(word)))


def _own_parts(name: str, lexicon: Lexicon) -> list[str]:
    """Return the normalized name and its parts, split at its spaces or, if it has none, by the dictionary."""
    typed = [folded(part) for part in name.split()]
    likely = name_parts.name_splits(typed[0], lexicon)[0] if len(typed) == 1 else []
    return [folded(name), *typed, *(part for cut in likely for part in cut)]


def _first_piece(layout: Layout, places: tuple[int, ...]) -> str:
    """Return the part of a matched word that lies in its first cell.

    An example is 佐 of a 佐藤 that is spaced widely, or that runs over a line or a page.
    """
    return folded("".join(layout.page.characters[at].text for at in places if at in layout.cell_at[places[0]].places))


def _is_inside(span: Span, others: Iterable[Span]) -> bool:
    return any(other != span and other[0] <= span[0] and span[1] <= other[1] for other in others)


def _dates_and_numbers(text: str) -> Iterator[tuple[Span, object]]:
    """Yield (span, normalized value) for each date and each long number, such as a phone number, in the text.

    A date without a day is skipped.
    """
    for date in DATE.finditer(text):
        if not date[0].endswith("月"):
            yield date.span(), (patterns.year_of(date), *map(int, re.findall(r"\d+", kanji_to_digits(date[0]))[-2:]))
    for start, end in (*patterns.phones(text), *(one.span() for one in _NUMBER.finditer(text))):
        yield (start, end), re.sub(r"\D", "", kanji_to_digits(text[start:end]))


def _sound(kana: str) -> str:
    return comparable(folded(kana)).replace("・", "").translate(UNVOICED)


def _latin_sounds(romaji: str) -> Iterator[str]:
    """Yield the possible katakana readings of a name in romaji, including passport spellings such as OHNO and HOMMA.

    Each n is tried both ways, because that of Kenichi is ン and that of Kunio is not.
    """
    plain = re.sub("(?<=o)h(?![aiueo])|[^a-z. ]", "", unicodedata.normalize("NFD", romaji.lower()))
    plain = re.sub("m(?=[bmp])|n(?=n)", "n ", plain)
    for one in (plain, *(f"{plain[: n.end()]} {plain[n.end() :]}" for n in re.finditer("n", plain))):
        yield _sound("".join(map(jaconv.alphabet2kana, re.split("[. ]", one))))
