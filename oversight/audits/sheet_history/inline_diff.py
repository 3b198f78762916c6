"""Builds a one-line diff of two texts: the removed and added words, with a little context around them."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import pairwise, takewhile
from typing import Literal

from nerima_core.printing.text_diff import compare

_CONTEXT = 12  # characters
_KANJI = re.compile("[一-鿿]+")
_SHORTEST_WORD = 2
_PARTICLE = re.compile("[ぁ-ゖ]{1,3}")
_ITEM_NUMBER = re.compile(r"(?:^|(?<=、))\d{1,3}$")
_ONLY_ORDER = "（順序、番号または区切りのみの変更）"


@dataclass(frozen=True)
class DiffSegment:
    tag: Literal["span", "del", "ins"]
    text: str


@dataclass
class _Edit:
    """One replacement in a diff. `kept` is the unchanged text that follows it."""

    removed: str = ""
    added: str = ""
    kept: str = ""


def changed_words(before: str, after: str) -> list[DiffSegment]:
    pieces = [piece for edit in _edits(before, after) for piece in _pieces(edit) if piece.text]
    if before != after and all(piece.tag == "span" for piece in pieces):
        return [DiffSegment("span", after + _ONLY_ORDER)]
    return [
        _shortened(piece, is_first=position == 0, is_last=position == len(pieces) - 1)
        for position, piece in enumerate(pieces)
    ]


def _edits(before: str, after: str) -> list[_Edit]:
    if not (before and after):
        return [_Edit(before, after)]
    edits = [_Edit()]
    for run in compare(after, before):
        last = edits[-1]
        if not run.changed:
            last.kept += run.text
            continue
        # Merge across a short particle, which would otherwise split a rewritten phrase.
        if last.removed and last.added and _PARTICLE.fullmatch(last.kept):
            last = edits[-1] = _Edit(last.removed + last.kept, last.added + last.kept)
        elif last.kept:
            edits.append(last := _Edit())
        if run.is_gone:
            last.removed += run.text
        else:
            last.added += run.text
    for earlier, edit in pairwise(edits):
        number = _ITEM_NUMBER.search(earlier.kept)
        # After the removal, this number belongs to the next item.
        if number and not edit.added and edit.kept.startswith("、"):
            earlier.kept = earlier.kept.removesuffix(number[0])
            edit.kept = f"、{number[0]}{edit.kept[1:]}"
    return edits


def _pieces(edit: _Edit) -> Iterator[DiffSegment]:
    """Yield the unchanged, deleted and inserted segments of one replacement.

    A run of kanji can be several words, so a shared start or end counts as unchanged: 調査 in 預金調査 → 財産調査.
    """
    head = _shared_word(edit.removed, edit.added)
    removed = edit.removed.removeprefix(head)
    added = edit.added.removeprefix(head)
    tail = _shared_word(removed[::-1], added[::-1])[::-1]
    yield DiffSegment("span", head)
    yield DiffSegment("del", removed.removesuffix(tail))
    yield DiffSegment("ins", added.removesuffix(tail))
    yield DiffSegment("span", tail + edit.kept)


def _shared_word(first: str, second: str) -> str:
    if first == second:  # the word has moved to another group
        return ""
    equal_pairs = takewhile(lambda pair: pair[0] == pair[1], zip(first, second, strict=False))
    shared = "".join(letter for letter, _ in equal_pairs)
    return shared if len(shared) >= _SHORTEST_WORD and _KANJI.fullmatch(first + second) else ""


def _shortened(piece: DiffSegment, *, is_first: bool, is_last: bool) -> DiffSegment:
    start = "" if is_first else piece.text[:_CONTEXT]
    end = "" if is_last else piece.text[-_CONTEXT:]
    if piece.tag != "span" or len(piece.text) <= len(start + end) + _CONTEXT // 2:
        return piece
    return DiffSegment("span", f"{start}…{end}")
