"""Looks up personal and place names in the SudachiPy dictionary. If that is not installed, no word is known."""

import re
from collections.abc import Callable
from functools import cache, lru_cache
from importlib.util import find_spec
from typing import Any, NamedTuple

from nerima_core.files.redaction_engine.characters import comparable

SURNAME, GIVEN, PERSON, PLACE = "姓", "名", "人名", "地名"
NAMES = frozenset({SURNAME, GIVEN, PERSON})
UNKNOWN, ACTION = "未知語", "サ変可能"
# Removes the voicing that katakana readings gain in compounds: 沢 is サワ or ザワ, 鶴 is ツル, ヅル or ズル.
UNVOICED = str.maketrans("ガギグゲゴザジズゼゾダヂヅデドバビブベボツ", "カキクケコサシスセソタシステトハヒフヘホス")
_AT_ONCE = 10_000  # characters passed to the tokenizer in one call


class Word(NamedTuple):
    """The span of a word in a text. `kind` is a constant such as `SURNAME` or `PLACE`, or else the part of speech."""

    start: int
    end: int
    kind: str


def is_installed() -> bool:
    """Return whether SudachiPy and its dictionary are installed."""
    return all(map(find_spec, ("sudachipy", "sudachidict_core")))


class Lexicon:
    """Cached lookups in the SudachiPy dictionary. An instance is for one thread, and is falsy without a dictionary."""

    def __init__(self) -> None:
        self._dictionary = _dictionary() if is_installed() else None
        self._tokenizer = self._dictionary.tokenizer() if self._dictionary is not None else None
        self.words = lru_cache(maxsize=500)(self._words)
        self.kinds = cache(self._kinds)

    def __bool__(self) -> bool:
        return self._dictionary is not None

    def is_name(self, text: str) -> bool:
        """Return whether the text can be a surname, a given name or a full name.

        A dictionary word is not split: 準備 is a word, not 準 and 備.
        """
        return bool(self.kinds(text) & NAMES if self.kinds(text) else self.split(text))

    def has_name(self, text: str) -> bool:
        """Return whether the tokenizer reads any word of `text` as a person's name in this context.

        Only the first 10,000 characters are read.
        """
        if self._tokenizer is None:
            return False
        return any(map(_name_matcher(), self._tokenizer.tokenize(text[:_AT_ONCE])))

    def is_ordinary(self, text: str, start: int, end: int) -> bool:
        """Return whether every word in `text[start:end]` is in the dictionary and is not a name in this context."""
        kinds = {word.kind for word in self.words(text) if word.start < end and word.end > start}
        return bool(kinds) and not kinds & {*NAMES, UNKNOWN}

    def split(self, text: str) -> tuple[str, ...]:
        """Return the text as (surname, given name) if the dictionary knows both halves, else an empty tuple."""
        cuts = sorted(range(1, len(text)), key=lambda at: abs(at - 2.1))
        pairs = ((text[:at], text[at:]) for at in cuts)
        return next((pair for pair in pairs if SURNAME in self.kinds(pair[0]) and GIVEN in self.kinds(pair[1])), ())

    def sense_as_name(self, text: str) -> str:
        """Return what the word most likely is (surname, given name…) when さん follows it; "" if it is not one word.

        森 is a surname, 恵 a given name and 小 neither, though each has other senses.
        """
        return next((word.kind for word in self.words(f"{text}さん")[:1] if word.end == len(text)), "")

    def _words(self, text: str) -> list[Word]:
        """Tokenize the text, giving each word its likeliest kind."""
        if self._tokenizer is None:
            return []
        return [
            # Sudachi counts kana in brackets as part of the word before them.
            Word(at + one.begin(), at + one.end() - len("".join(one.surface()[1:].partition("(")[1:])), _kind(one))
            for at in range(0, len(text), _AT_ONCE)
            for one in self._tokenizer.tokenize(text[at : at + _AT_ONCE])
        ]

    def _kinds(self, text: str) -> frozenset[str]:
        """Return every kind (surname, place, part of speech…) that the dictionary lists for the word."""
        return frozenset(map(_kind, self._dictionary.lookup(text)) if self._dictionary is not None and text else ())


@lru_cache(maxsize=4000)
def reading_pattern(word: str) -> re.Pattern[str]:
    """Return a regex that matches the word's katakana readings, with voicing removed.

    Readings are also built piece by piece, because the dictionary lacks many surnames.
    """
    ways = []
    for at in range(len(word), 0, -1) if is_installed() else ():
        if kana := {comparable(one.reading_form()).translate(UNVOICED) for one in _dictionary().lookup(word[:at])}:
            ways.append(
                f"(?:{'|'.join(map(re.escape, sorted(kana)[::-1]))}){word[at:] and reading_pattern(word[at:]).pattern}"
            )
    return re.compile(f"(?:{'|'.join(ways) or '(?!)'})")


@cache
def _dictionary() -> Any:
    from sudachipy import Dictionary

    return Dictionary(dict="core")


@cache
def _name_matcher() -> Callable[[object], bool]:
    matcher: Callable[[object], bool] = _dictionary().pos_matcher([("名詞", "固有名詞", PERSON)])
    return matcher


def _kind(morpheme: Any) -> str:
    part, _, proper, which, *_ = morpheme.part_of_speech()
    if proper == PERSON:
        return str(which) if which in NAMES else PERSON
    return str(proper) if proper in (PLACE, ACTION) else UNKNOWN if morpheme.is_oov() and part == "名詞" else str(part)
