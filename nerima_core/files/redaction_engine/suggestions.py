"""Suggests what to black out (墨塗りの候補): text that may be a third party's personal data.

A clerk decides on each suggestion, and checks the pages for anything missed.
"""

import re
import unicodedata
from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import NamedTuple

import jaconv
from django.db import models

from nerima_core.common import progress
from nerima_core.files.redaction_engine import addresses, fields, names, patterns, word_search
from nerima_core.files.redaction_engine.characters import PageText, folded
from nerima_core.files.redaction_engine.geometry import Box
from nerima_core.files.redaction_engine.layout import Layout, Passage
from nerima_core.files.redaction_engine.lexicon import Lexicon

_SHORT = 14  # characters: a shorter cell may be a value of its own, though it seems to run on
_IN_KANJI = re.compile(f"[{patterns.KANJI} ]{{3,6}}")
UNLIKELY_NOTES = _BARE_PLACE, _PART_OF_TITLE, _REQUESTERS = "番地のない地名", "団体名・法令名の一部", "請求者本人の情報"
_ENTRY = 80  # maximum characters from a name to its date of birth or number


class SuggestionKind(models.TextChoices):
    """The kind of personal data in a suggestion. Where two overlap, the kind listed first keeps the characters."""

    NUMBER = "number", "記号・番号"  # before PHONE: its label distinguishes it from a telephone number
    PHONE = "phone", "電話番号"
    EMAIL = "email", "メールアドレス"
    MY_NUMBER = "my_number", "個人番号"
    BIRTH_DATE = "birth_date", "生年月日"
    ADDRESS = "address", "住所"
    NAME = "name", "氏名"
    INK = "unread_ink", "印影・署名の可能性"  # unread ink, which has no characters


class KnownParties(NamedTuple):
    """The known details of the requester, staff and third parties: names, addresses, numbers and email domains.

    A name should have a space between surname and given name; otherwise the dictionary tries to split it.
    """

    requester: Sequence[str] = ()
    staff: Sequence[str] = ()
    third_parties: Sequence[str] = ()
    withheld: Collection[tuple[str, str]] = ()  # the words that are blacked out so far, each with its reading or ""


class Suggestion(NamedTuple):
    """A suggested redaction on one page.

    `page` is an index into the pages that were given. `boxes` has one box for each line, plus those of a name's
    reading. `note` tells the clerk that the reading is included, or why the text is likely not personal data (one of
    `UNLIKELY_NOTES`).
    """

    page: int
    kind: SuggestionKind
    text: str
    boxes: list[Box]
    before: str = ""
    after: str = ""
    note: str = ""
    reading: str = ""


class _Find(NamedTuple):
    kind: SuggestionKind
    places: tuple[int, ...]
    text: str  # normalized, but with its spaces
    doubt: str = ""


def suggest(pages: Sequence[PageText], known: KnownParties) -> list[Suggestion]:
    """Return the suggested redactions, page by page: first the text in reading order, then the unread ink.

    A name found on one page is searched for on all. The known details of the requester and the staff are left out.
    """
    lexicon = Lexicon()
    parties = _Parties(known, lexicon)
    years = (patterns.year_of(date) for page in pages for date in patterns.DATE.finditer(Layout(page).letters))
    latest = max((year for year in years if year < 2100), default=0)
    found = []
    for at, page in enumerate(pages):  # each Layout is built twice to save memory: there may be 500 pages
        progress.report(at, 2 * len(pages))
        layout = Layout(page)
        found.append(_add_spaced_names(list(_finds(layout, latest, lexicon)), layout, (), lexicon))
        for one in _merge_overlapping(found[-1], page, without=parties.places(layout)):
            if one.kind is SuggestionKind.NAME and not parties.is_own(one, page):
                parties.wanted.update(parts := names.parts_of(one.text, lexicon), ["".join(parts)])
                parties.readings.add(word_search.with_readings(layout, word_search.hit_at(page, one.places))[1])
    suggestions = []
    for at, page in enumerate(pages):
        progress.report(len(pages) + at, 2 * len(pages))
        layout = Layout(page)
        finds = [*found[at], *_repeats(layout, parties.wanted, lexicon), *parties.details(layout)]
        finds = _add_spaced_names(finds, layout, parties.wanted, lexicon)
        finds = [
            one for one in _merge_overlapping(finds, page, parties.places(layout)) if not parties.is_own(one, page)
        ]
        finds = _flag_requester_details(finds, layout, parties.places(layout, only_requester=True))
        hits = {one: word_search.hit_at(page, one.places) for one in finds}
        kana = (
            reading
            for one in finds
            if one.kind is SuggestionKind.NAME
            for reading in word_search.readings(layout, hits[one])
        )
        included = {place for reading in kana for place in reading.places}  # a reading is part of its name's suggestion
        for one, hit in hits.items():
            if not included.issuperset(one.places):
                boxes, reading = (
                    word_search.with_readings(layout, hit) if one.kind is SuggestionKind.NAME else (hit.boxes, "")
                )
                note = word_search.READING_NOTE.format(reading) if reading else one.doubt
                suggestions.append(Suggestion(at, one.kind, hit.text, boxes, hit.before, hit.after, note, reading))
        suggestions += [Suggestion(at, SuggestionKind.INK, "", [box]) for box in page.unread]
    return suggestions


class _Parties:
    """Distinguishes the requester's and the staff's names and details from those of third parties."""

    def __init__(self, known: KnownParties, lexicon: Lexicon) -> None:
        def halves(people: Iterable[str]) -> list[tuple[str, ...]]:
            spaced = (" ".join(map(folded, unicodedata.normalize("NFKC", one).split())) for one in people)
            return [names.parts_of(one, lexicon) for one in spaced if names.is_name_shaped(one)]

        requester, staff, others = map(halves, known[:3])
        self.wanted = {word for name in others for word in (*name, "".join(name))}
        withheld = (folded(word) for word, _ in known.withheld if len(word) <= word_search.LONGEST_WORD)
        self.wanted |= {word for word in withheld if names.full_name_score(word, (), lexicon)}
        self.readings = {reading for _, reading in known.withheld}
        self._whole = {"".join(name) for name in requester + staff if len(name) > 1 or len(name[0]) > 3}
        # A surname or given name alone also counts for the requester, since the record is about them.
        self._names = {jaconv.hira2kata(word) for word in self._whole.union(*requester)}
        self._spellings = {spell(name) for name in self._whole for spell in (jaconv.hira2kata, jaconv.kata2hira, str)}
        self._requester = {"".join(name) for name in requester} & self._whole
        self._staff = {name[0] for name in staff}
        self._own = {_plain(one) for one in (*known.requester, *known.staff) if re.search(r"[\d.丁]", folded(one))}
        self._others = [folded(one) for one in known.third_parties if re.search(r"[\d@]", folded(one))]

    def places(self, layout: Layout, *, only_requester: bool = False) -> set[int]:
        """Return the indexes of the page's characters that spell the full name of the requester or a staff member.

        A match is skipped if a typical last letter of a given name, such as 子, follows and so makes it a longer name.
        """
        letters = set(layout.letters)
        whole = self._requester if only_requester else self._spellings
        spellings = [name for name in whole if letters.issuperset(name)]
        return {
            place
            for passage in [*layout.passages, *layout.spread, *layout.upright]
            for name in spellings
            for match in re.finditer(
                " ?".join(map(re.escape, name)) + "(?![子美郎朗男夫雄一二太介也司代江])", passage.text
            )
            for place in passage.at(*match.span())
        }

    def details(self, layout: Layout) -> Iterator[_Find]:
        """Yield the occurrences on the page of third parties' known addresses and numbers, and of their names'
        readings.
        """
        for reading in sorted(self.readings | word_search.matching_readings(layout, self.wanted)):
            hits = word_search.occurrences(layout, reading, is_reading=True)
            yield from (_Find(SuggestionKind.NAME, hit.places, folded(hit.text)) for hit in hits)
        for passage in layout.passages:
            for detail in self._others:
                if "@" in detail:
                    kind = SuggestionKind.EMAIL
                else:
                    kind = SuggestionKind.PHONE if detail.isascii() else SuggestionKind.ADDRESS
                matches = re.finditer(" ?".join(map(re.escape, detail)), passage.text)
                yield from _found(kind, passage, (match.span() for match in matches))

    def is_own(self, find: _Find, page: PageText) -> bool:
        """Return whether the found name or detail belongs to the requester, a staff member or the municipality."""
        if find.kind is SuggestionKind.NAME:
            name, first = find.text.replace(" ", ""), find.places[0]
            if name in self._staff:  # the staff have every common surname, so this may still be a private person
                before = folded("".join(one.text for one in page.characters[max(0, first - 8) : first]))
                if name not in self.wanted and not names.is_private_person(before):
                    return True
            return jaconv.hira2kata(name) in self._names
        text = _plain(find.text)
        if find.kind is SuggestionKind.EMAIL:
            return any(text == own or text.endswith((f"@{own}", f".{own}")) for own in self._own)
        # an address written without its city
        is_part = find.kind is SuggestionKind.ADDRESS and len(text) > 6 and not text[0].isdecimal()
        return any(text == own or (is_part and own.endswith(text)) for own in self._own)


def _flag_requester_details(finds: Sequence[_Find], layout: Layout, requester: Collection[int]) -> list[_Find]:
    """Return the finds, with a note on each date of birth or ID number that seems to be the requester's own.

    That is one that closely follows the requester's name, in the same row or after a label.
    """
    others = {at for one in finds if one.kind is SuggestionKind.NAME for at in one.places}

    def is_requesters(first: int) -> bool:
        name = max((at for at in {*requester, *others} if at < first), default=None)
        if name is None or name not in requester or first - name > _ENTRY:
            return False
        between = folded("".join(one.text for one in layout.page.characters[name + 1 : first]))
        is_same_row = layout.cell_at[name].row is layout.cell_at[first].row
        is_labelled = re.search("(?:生年月日|番号):?$", between)
        return bool(is_same_row or is_labelled) and not names.may_refer_to_another_person(between)

    personal = (SuggestionKind.BIRTH_DATE, SuggestionKind.NUMBER, SuggestionKind.MY_NUMBER)
    return [
        one._replace(doubt=_REQUESTERS) if one.kind in personal and is_requesters(one.places[0]) else one
        for one in finds
    ]


def _plain(text: str) -> str:
    text = patterns.fix_ocr_lookalikes(folded(text)).lower()
    if not re.search("[^-ー〒()\\d〇一二三四五六七八九]", text):
        return re.sub(r"\D", "", patterns.kanji_to_digits(text))
    return text if text.isascii() else addresses.plain(text)


def _passages(layout: Layout) -> Iterator[tuple[Passage, bool]]:
    """Yield each passage, and whether its words can be assumed to be unbroken.

    The lines of a wrapped passage are also yielded separately, because joining them is a guess.
    """
    for passage in layout.passages:
        yield passage, True
        if len(passage.cells) > 1:
            yield from ((layout.alone[cell], len(cell.places) < _SHORT) for cell in passage.cells)


def _found(kind: SuggestionKind, passage: Passage, spans: Iterable[patterns.Span], doubt: str = "") -> Iterator[_Find]:
    return (_Find(kind, passage.at(start, end), passage.text[start:end].strip(), doubt) for start, end in spans)


def _names(passage: Passage, spans: Iterable[patterns.Span], lexicon: Lexicon) -> Iterator[_Find]:
    for span in spans:
        is_title = names.is_in_organization_or_law_name(passage.text, *span, lexicon)
        yield from _found(SuggestionKind.NAME, passage, [span], _PART_OF_TITLE if is_title else "")


def _add_spaced_names(finds: list[_Find], layout: Layout, known: Collection[str], lexicon: Lexicon) -> list[_Find]:
    """Return the finds plus the names that are letter-spaced or written at right angles to the lines.

    Vertical names side by side replace what was read across them, unless that looks as much like a full name.
    """

    def found_in(passages: Iterable[Passage]) -> Iterator[_Find]:
        for one in passages:
            spans = [*names.names(one.text, lexicon), *names.repeats(one.text, known, lexicon)]
            yield from _names(one, spans, lexicon)

    def rank(find: _Find) -> tuple[int, int]:
        return names.full_name_score(find.text.replace(" ", ""), known, lexicon), len(find.places)

    finds = [*finds, *found_in(layout.spread)]
    lines = [one for one in layout.upright if len(one.text) > 2]
    whole = (_Find(SuggestionKind.NAME, one.at(0, 6), one.text) for one in lines if _IN_KANJI.fullmatch(one.text))
    upright = [
        one
        for one in [*found_in(lines), *whole]
        if rank(one)[0] and all(rank(one) > rank(other) for other in finds if len({*one.places} & {*other.places}) == 1)
    ]
    covered = {at for one in upright for at in one.places}
    return [*(one for one in finds if not covered.issuperset(one.places)), *upright]


def _finds(layout: Layout, latest_year: int, lexicon: Lexicon) -> Iterator[_Find]:
    is_scan = layout.page.how != "text"
    has_my_numbers = is_scan or bool(re.search("個人番号|マイナンバー", layout.letters))
    for passage, is_whole in _passages(layout):
        text = patterns.fix_ocr_lookalikes(passage.text) if is_scan else passage.text
        yield from _found(SuggestionKind.PHONE, passage, patterns.phones(text))
        yield from _found(SuggestionKind.EMAIL, passage, patterns.mail_addresses(passage.text))
        yield from _found(SuggestionKind.MY_NUMBER, passage, patterns.my_numbers(text, is_likely=has_my_numbers))
        yield from _found(SuggestionKind.BIRTH_DATE, passage, patterns.birth_dates(text, latest_year))
        yield from _found(SuggestionKind.ADDRESS, passage, addresses.addresses(text, lexicon))
        for span, is_home in addresses.towns(text, lexicon):
            yield from _found(SuggestionKind.ADDRESS, passage, [span], "" if is_home else _BARE_PLACE)
        yield from _found(SuggestionKind.NUMBER, passage, patterns.other_numbers(text))
        if is_whole:
            yield from _names(passage, names.names(text, lexicon), lexicon)
    for kind, passage, start in fields.values(layout):
        text = patterns.fix_ocr_lookalikes(passage.text) if is_scan else passage.text
        yield from _found(SuggestionKind(kind), passage, _value(SuggestionKind(kind), text, start, lexicon))


def _value(kind: SuggestionKind, text: str, start: int, lexicon: Lexicon) -> Iterator[patterns.Span]:
    """Yield the span of a form field's value, from `start` to the next label, if it is plausible for `kind`.

    The check is loose, because the OCR may have garbled the value.
    """
    parts = re.compile(r"[^ ]+").finditer(text, start)
    end = next((word.start() for word in parts if fields.is_label(word[0].partition(":")[0])), len(text))
    value = text[start:end].rstrip()
    if kind is SuggestionKind.NAME:
        value = re.sub(r" ?(?:[(<、].*|様|さん|殿| 印)$", "", value)
        is_fit = names.is_name_shaped(value) and not names.is_phrase(value, lexicon)
    else:
        value = re.sub(r" ?(?:\(\D.*|\(\d+[歳才]\)|生)$", "", value)
        numerals = len(re.findall(f"[{patterns.NUMERAL}]", value))
        is_address = numerals > 0 or bool(re.search(".[市区町村].", value))
        is_fit = is_address if kind is SuggestionKind.ADDRESS else numerals >= max(3, len(value) / 4)
    if is_fit and "。" not in value:
        yield start, start + len(value)


def _repeats(layout: Layout, known: set[str], lexicon: Lexicon) -> Iterator[_Find]:
    text = layout.letters
    here = [word for word in sorted(known) if word[0] in text and word[-1] in text]
    for passage, is_whole in _passages(layout):
        if is_whole:
            yield from _names(passage, names.repeats(passage.text, here, lexicon), lexicon)


def _merge_overlapping(finds: Iterable[_Find], page: PageText, without: Iterable[int] = ()) -> list[_Find]:
    """Merge overlapping finds so that each character belongs to at most one, leaving out the characters in `without`.

    An adjacent surname and given name are merged too.
    """
    taken = set(without)
    resolved = []
    order = list(SuggestionKind)
    groups: dict[tuple[SuggestionKind, int], list[_Find]] = {}
    for find in finds:
        group = [find]
        for other in {id(one): one for at in find.places if (one := groups.get((find.kind, at)))}.values():
            group += other
        groups.update({(find.kind, at): group for one in group for at in one.places})
    for group in sorted({id(one): one for one in groups.values()}.values(), key=lambda one: order.index(one[0].kind)):
        longest = max(group, key=lambda one: len(one.places))
        places = tuple(sorted({at for one in group for at in one.places} - taken))
        is_whole = set(places) == set(longest.places)
        text = longest.text if is_whole else folded("".join(page.characters[at].text for at in places))
        if is_whole or (len(places) > 1 and any(map(str.isalnum, text))):
            taken.update(places)
            # empty if any finder had no reservation
            doubt = min(one.doubt for one in group if one.places == longest.places)
            resolved.append(_Find(longest.kind, longest.places if is_whole else places, text, doubt))
    return _join_name_halves(sorted(resolved, key=lambda one: one.places), page)


def _join_name_halves(finds: Sequence[_Find], page: PageText) -> list[_Find]:
    paired: list[_Find] = []
    for find in finds:
        last, first = paired[-1] if paired else None, find.places[0]
        is_next = (
            last and last.places[-1] == first - 1 and page.characters[first - 1].line == page.characters[first].line
        )
        if last and is_next and last.kind is find.kind is SuggestionKind.NAME and " " not in last.text + find.text:
            doubt = min(last.doubt, find.doubt)
            paired[-1] = _Find(SuggestionKind.NAME, last.places + find.places, f"{last.text} {find.text}", doubt)
        else:
            paired.append(find)
    return paired
