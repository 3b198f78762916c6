"""The words that differ between two texts, with a little of what stands around them."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from difflib import SequenceMatcher
from os.path import commonprefix
from typing import Literal

from printing.marks import split_words

_CONTEXT = 12  # characters
_KANJI = re.compile("[一-鿿]+")
_SHORTEST_WORD = 2
_LONGEST_GAP = 3  # characters; an item of a list has more, with its commas


@dataclass(frozen=True)
class Piece:
    tag: Literal["span", "del", "ins"]
    text: str


@dataclass
class _Run:
    tag: str
    removed: str
    added: str


def changed_words(before: str, after: str) -> list[Piece]:
    pieces = [piece for piece in _compare(split_words(before), split_words(after)) if piece.text]
    return [
        _shortened(piece, is_first=position == 0, is_last=position == len(pieces) - 1)
        for position, piece in enumerate(pieces)
    ]


def _compare(old: list[str], new: list[str]) -> Iterator[Piece]:
    for run in _runs(old, new):
        if run.tag == "equal":
            yield Piece("span", run.added)
        else:
            yield from _replacement(run.removed, run.added)


def _runs(old: list[str], new: list[str]) -> list[_Run]:
    runs: list[_Run] = []
    for tag, old_from, old_to, new_from, new_to in SequenceMatcher(None, old, new).get_opcodes():
        runs.append(_Run(tag, "".join(old[old_from:old_to]), "".join(new[new_from:new_to])))
        last = runs[-3:]
        if _is_one_rewrite(last):
            runs[-3:] = [_Run("replace", "".join(run.removed for run in last), "".join(run.added for run in last))]
    return runs


def _is_one_rewrite(runs: list[_Run]) -> bool:
    """A particle that both texts happen to have would cut a rewritten phrase into scraps."""
    match runs:
        case [first, _Run(tag="equal", added=gap), second]:
            return len(gap) <= _LONGEST_GAP and "replace" in (first.tag, second.tag)
    return False


def _replacement(removed: str, added: str) -> Iterator[Piece]:
    """A run of kanji can be several words: from 預金調査 to 財産調査, 調査 has stayed."""
    head = _shared_word(removed, added)
    removed = removed.removeprefix(head)
    added = added.removeprefix(head)
    tail = _shared_word(removed[::-1], added[::-1])[::-1]
    yield Piece("span", head)
    yield Piece("del", removed.removesuffix(tail))
    yield Piece("ins", added.removesuffix(tail))
    yield Piece("span", tail)


def _shared_word(first: str, second: str) -> str:
    shared = commonprefix([first, second])  # noqa: RUF071  (letters, not a path)
    return shared if len(shared) >= _SHORTEST_WORD and _KANJI.fullmatch(first + second) else ""


def _shortened(piece: Piece, *, is_first: bool, is_last: bool) -> Piece:
    start = "" if is_first else piece.text[:_CONTEXT]
    end = "" if is_last else piece.text[-_CONTEXT:]
    if piece.tag != "span" or len(piece.text) <= len(start + end) + _CONTEXT // 2:
        return piece
    return Piece("span", f"{start}…{end}")
