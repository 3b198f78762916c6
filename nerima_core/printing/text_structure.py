"""Detects how a text is grouped, so that `text_diff.py` can tell a move between groups from a mere reordering.

A wrong guess only causes a needless mark, because outside a plain list every moved word is marked anyway.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import pairwise

Pair = tuple[str, str]  # a phrase and the separators after it
Group = tuple[str, ...]

NUMBER = re.compile(r"[（(]?\d+[)）.．]?|[⑴-⒇①-⑳]")  # inside a separator
_PADDING = re.compile(rf"(?:{NUMBER.pattern})[ \u3000]*|(?<=[、，])\s+")
_LIST_SEPARATORS = {"、", "，", "・", " ", "\u3000", "\n", "\n・"}
_NEXT_SENTENCE_OF_LIST = re.compile(f"。\n(?:{NUMBER.pattern}|・)")
_CLAUSE = re.compile(r"[^ぁ-ゖ][ぁ-ゖ]+$|[^ぁ-ゖ][にで]?は|[:/／;→]")
_OWNED = re.compile("[^ぁ-ゖ]の")
_SUBJECT = re.compile("[は:]|[^ぁ-ゖ][にをがも]$")
_SUBJECT_OR_OWNER = re.compile(f"{_SUBJECT.pattern}|{_OWNED.pattern}")
_HEADING = re.compile(r"\n\s*([【＜])$")


def normalize_separator(separator: str) -> str:
    """Return the text between two list items without the next item's number, such as (2), or spaces after a comma."""
    return _PADDING.sub("", separator)


def is_plain_list(pairs: Sequence[Pair]) -> bool:
    """Return whether a text, given as (phrase, separator) pairs, is a flat list whose order has no meaning."""
    items = [(phrase, separator) for phrase, separator in pairs if phrase and not phrase.isdecimal()]
    phrases = [phrase for phrase, _ in items]
    separators = [separator for _, separator in items[:-1]]
    if all(_NEXT_SENTENCE_OF_LIST.match(separator) for separator in separators):
        return True
    shapes = {normalize_separator(separator) for separator in separators}
    if len(shapes) > 1 or not shapes <= _LIST_SEPARATORS or len(set(map(_bullet, phrases))) > 1:
        return False
    if any(_CLAUSE.search(phrase) for phrase in phrases):
        return False
    owned = [phrase for phrase in phrases if _OWNED.search(phrase)]
    if owned == phrases:
        return True
    # Order can matter: in 「児童の氏名、住所、保護者の氏名」, the address (住所) is the child's.
    bare_names = {phrase.rpartition("の")[2] for phrase in phrases}
    return len(owned) <= 1 and len(bare_names) == len(phrases)


def headings(pairs: Sequence[Pair]) -> list[Group]:
    """Return, for each phrase of a text, the (upper, lower) headings above it: the last ＜…＞ and the last 【…】.

    `pairs` is the text as (phrase, separator after it) pairs.
    """
    found: list[Group] = []
    upper = ""
    lower = ""
    before = "\n"
    for phrase, separator in pairs:
        if heading := _HEADING.search(before):
            if heading[1] == "＜" and separator.startswith("＞"):
                upper = phrase
                lower = ""
            elif heading[1] == "【" and separator.startswith("】"):
                lower = phrase
        found.append((upper, lower))
        before = separator if phrase else before + separator  # no phrase: the text begins with a separator
    return found


def owners(pairs: Sequence[Pair], other: Sequence[Pair]) -> list[Group]:
    """Return what each phrase of a text belongs to: its label, its grammatical subject, and the words before its
    brackets.

    A text diff uses this to tell a move between groups from a mere reordering. Words that the `other` text lacks do not
    define a group, so that rewording them marks nothing else as changed.
    """
    here = Counter(phrase for phrase, _ in pairs)
    there = Counter(phrase for phrase, _ in other)
    shared = {phrase for phrase in here if here[phrase] == there[phrase]}
    label_words = {*_label_words(pairs), *_label_words(other)}
    labels = [label if label in there else "" for label in _labels(pairs, label_words)]
    subjects = _subjects(pairs, shared, _SUBJECT if label_words else _SUBJECT_OR_OWNER)
    found: list[Group] = []
    for label, subject, brackets in zip(labels, subjects, _brackets(pairs), strict=True):
        found.append((label, subject, *(owner if owner in there else "" for owner in brackets)))
    return found


def _bullet(phrase: str) -> str:
    return "" if phrase[:1].isalnum() else phrase[:1]


def _label_words(pairs: Sequence[Pair]) -> Iterator[str]:
    """Yield the phrases that act as labels: 「児童：」, 「【児童】」, 「■児童」, or a line's first phrase if a list
    follows.
    """
    before = "\n"
    for (phrase, separator), following in pairwise(pairs):
        if phrase and not phrase.isdecimal():
            heads_list = "\n" in before and _heads_list((phrase, separator), following, normalize_separator(before))
            if heads_list or separator.startswith(("：", "】", "＞", "］")):
                yield phrase
            before = ""
        before += separator


def _labels(pairs: Sequence[Pair], words: set[str]) -> Iterator[str]:
    """Yield, for each phrase of a text, the label that it comes under, such as 児童 in 「児童：氏名、住所」, or "".

    `words` are the phrases that are labels. One lasts until the end of its sentence, or of its line if its items are on
    that line.
    """
    label = ""
    is_inline = False
    for phrase, separator in pairs:
        if phrase in words:
            label = phrase
            is_inline = "\n" not in separator and not separator.startswith(("、", "，"))
        yield label
        if "。" in separator or (is_inline and "\n" in normalize_separator(separator)):
            label = ""


def _heads_list(pair: Pair, following: Pair, before: str) -> bool:
    phrase, separator = pair
    if separator.startswith(("、", "，", "・", "。", "（", "(")):
        return False
    is_indented = len(normalize_separator(separator)) > len(before) and "\n\n" not in separator
    has_own_bullet = _bullet(phrase) not in ("", _bullet(following[0]))
    return is_indented or has_own_bullet or following[1].startswith(("、", "，"))


def _subjects(pairs: Sequence[Pair], shared: set[str], pattern: re.Pattern[str]) -> Iterator[str]:
    subject = ""
    for phrase, _ in pairs:
        if phrase in shared and pattern.search(phrase):
            subject = phrase
        yield subject


def _brackets(pairs: Sequence[Pair]) -> Iterator[Group]:
    opened: list[str] = []
    for phrase, separator in pairs:
        yield tuple(opened)
        owner = phrase
        for char in separator:
            if char in "（(〔":
                opened.append(owner)
            elif char in "）)〕" and opened:
                opened.pop()
            elif char in "。\n":
                owner = ""
