"""人名・地名の辞書: SudachiPy where it is installed. Without it, no word is known."""

import re
from collections.abc import Callable
from functools import cache, lru_cache
from importlib.util import find_spec
from typing import Any, NamedTuple

from nerima_core.files.redaction_engine.characters import comparable

SURNAME, GIVEN, PERSON, PLACE = "姓", "名", "人名", "地名"
NAMES = frozenset({SURNAME, GIVEN, PERSON})
UNKNOWN, ACTION = "未知語", "サ変可能"
# Takes from katakana what a compound changes: 沢 is サワ or ザワ, 鶴 is ツル, ヅル or ズル.
UNVOICED = str.maketrans("ガギグゲゴザジズゼゾダヂヅデドバビブベボツ", "カキクケコサシスセソタシステトハヒフヘホス")
_AT_ONCE = 10_000  # characters


class Word(NamedTuple):
    """`kind` is one of the constants above, or the part of speech."""

    start: int
    end: int
    kind: str


def is_installed() -> bool:
    """Whether SudachiPy and its dictionary are there."""
    return all(map(find_spec, ("sudachipy", "sudachidict_core")))


class Lexicon:
    """For one thread."""

    def __init__(self) -> None:
        self._dictionary = _dictionary() if is_installed() else None
        self._tokenizer = self._dictionary.tokenizer() if self._dictionary is not None else None
        self.words = lru_cache(maxsize=500)(self._words)
        self.kinds = cache(self._kinds)

    def __bool__(self) -> bool:
        return self._dictionary is not None

    def is_name(self, text: str) -> bool:
        """Whether it can be a surname, a given name, or both in a row. 準備 is a word, not 準 and 備."""
        return bool(self.kinds(text) & NAMES if self.kinds(text) else self.split(text))

    def has_name(self, text: str) -> bool:
        """Return whether some word of a sentence is a name in its likeliest sense."""
        if self._tokenizer is None:
            return False
        return any(map(_name_matcher(), self._tokenizer.tokenize(text[:_AT_ONCE])))

    def is_ordinary(self, text: str, start: int, end: int) -> bool:
        """Whether each word there is in the dictionary, and is no name in its sentence."""
        kinds = {word.kind for word in self.words(text) if word.start < end and word.end > start}
        return bool(kinds) and not kinds & {*NAMES, UNKNOWN}

    def split(self, text: str) -> tuple[str, ...]:
        """Surname and given name, if it can be read so."""
        cuts = sorted(range(1, len(text)), key=lambda at: abs(at - 2.1))
        pairs = ((text[:at], text[at:]) for at in cuts)
        return next((pair for pair in pairs if SURNAME in self.kinds(pair[0]) and GIVEN in self.kinds(pair[1])), ())

    def sense_as_name(self, text: str) -> str:
        """Its likeliest kind before さん: 森 is a surname, 恵 a given name, and 小 neither, though each can be more."""
        return next((word.kind for word in self.words(f"{text}さん")[:1] if word.end == len(text)), "")

    def _words(self, text: str) -> list[Word]:
        """The words of a text, each in its likeliest sense."""
        if self._tokenizer is None:
            return []
        return [
            # Sudachi counts kana in brackets as part of the word before them.
            Word(at + one.begin(), at + one.end() - len("".join(one.surface()[1:].partition("(")[1:])), _kind(one))
            for at in range(0, len(text), _AT_ONCE)
            for one in self._tokenizer.tokenize(text[at : at + _AT_ONCE])
        ]

    def _kinds(self, text: str) -> frozenset[str]:
        """Every sense of one word."""
        return frozenset(map(_kind, self._dictionary.lookup(text)) if self._dictionary is not None and text else ())


@lru_cache(maxsize=4000)
def sounds(word: str) -> re.Pattern[str]:
    """Every unvoiced way to read the word, whole or piece by piece: the dictionary lacks many surnames."""
    ways = []
    for at in range(len(word), 0, -1) if is_installed() else ():
        if kana := {comparable(one.reading_form()).translate(UNVOICED) for one in _dictionary().lookup(word[:at])}:
            ways.append(f"(?:{'|'.join(map(re.escape, sorted(kana)[::-1]))}){word[at:] and sounds(word[at:]).pattern}")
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
