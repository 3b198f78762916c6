"""Finds the words of a search in texts that have no search index, in the database or in memory.

    rows.filter(contains_words("区民部 収納課", "name", "parent__name"))
    has_words("高見本", "髙見本　一郎")

Every word must occur in one of the texts. Blanks in a text do not count, and neither do the differences that
`text.search_key` removes. A word becomes a regular expression that Python and PostgreSQL read alike, so the stored
texts need no folding.
"""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Callable, Iterable
from functools import cache, lru_cache, reduce
from itertools import chain
from operator import or_
from typing import NamedTuple

from django.db.models import F, Q
from django.db.models.lookups import Contains

from nerima_core.common.text import UNSEEN_RANGES, foldings, name_key

MAX_LENGTH = 200  # the characters of a search that are read, as in the search boxes
_GAP = f"[\t-\r \u00a0\u2000-\u200a\u2028\u2029\u3000{UNSEEN_RANGES}]*"
# The blocks with characters that `search_key` changes. It changes only a few ordinary kanji, which `foldings` lists.
_BLOCKS = (range(0x21, 0x3400), range(0xF900, 0x10000), range(0x1F100, 0x1F300), range(0x2F800, 0x2FA1E))


class _Word(NamedTuple):
    """The pattern of a word, and a letter that each of its spellings has, or ""."""

    pattern: str
    letter: str

    def in_field(self, path: str) -> Q:
        """Return the condition on a field. The letter comes first, because SQLite calls Python for a pattern."""
        has_letter = Q(Contains(F(path), self.letter)) if self.letter else Q()
        return has_letter & Q((f"{path}__regex", self.pattern))


def contains_words(text: str, *places: str | Callable[[str], Q]) -> Q:
    """Return the condition that each word of `text` occurs in one of `places`.

    A place is a field's lookup path. For a subquery it is a function, which takes the word's pattern for a `regex`
    lookup and returns a condition.
    """
    found = Q()
    for word in _words(text):
        found &= reduce(or_, (place(word.pattern) if callable(place) else word.in_field(place) for place in places))
    return found


def has_words(text: str, *values: object) -> bool:
    """Return whether each word of `text` occurs in one of `values`. This is `contains_words` for loaded rows."""
    texts = [str(value) for value in values if value is not None]
    return all(any(re.search(word.pattern, searched) for searched in texts) for word in _words(text))


@lru_cache(maxsize=64)
def _words(text: str) -> tuple[_Word, ...]:
    # Cut again after folding, because one character can become eighteen.
    keys = " ".join(map(name_key, text[:MAX_LENGTH].replace("\0", " ").split()))[:MAX_LENGTH]
    return tuple(map(_word, dict.fromkeys(keys.split())))


def _word(key: str) -> _Word:
    """Return all spellings of a folded word, also of one that is part of a ligature: 株 in ㈱."""
    parts = _parts().findall(key)
    pattern = _GAP.join(map(_part_pattern, parts))
    if around := [sign for run, signs in _spellings().items() if key in run and key != run for sign in signs]:
        return _Word(f"{pattern}|{_any_of(around)}", "")
    plain = (part for part in parts if len(unicodedata.normalize("NFD", part)) == 1 and part not in _spellings())
    return _Word(pattern, next(plain, ""))


def _part_pattern(part: str) -> str:
    """Return the pattern of a folded character, or of a run that can be written as one: (株) as ㈱, ガ as ｶ and ﾞ."""
    pieces = part if len(part) > 1 else unicodedata.normalize("NFD", part)
    whole = _any_of([*_spellings().get(part, ()), *([part] if len(part) == 1 else [])])
    return whole if len(pieces) == 1 else f"(?:{whole}|{_GAP.join(map(_part_pattern, pieces))})"


def _any_of(characters: Iterable[str]) -> str:
    return f"[{''.join(map(re.escape, characters))}]"


@cache
def _spellings() -> dict[str, list[str]]:
    """Return the characters that folding changes, by what they become."""
    found = defaultdict(list)
    for character in sorted({*map(chr, chain(*_BLOCKS)), *foldings()}):
        if (key := name_key(character)) not in ("", character):
            found[key].append(character)
    return dict(found)


@cache
def _parts() -> re.Pattern[str]:
    """Return the pattern that cuts a folded word into single characters and the runs that have a ligature."""
    runs = sorted((key for key in _spellings() if len(key) > 1), key=len, reverse=True)
    return re.compile("|".join([*map(re.escape, runs), "."]))
