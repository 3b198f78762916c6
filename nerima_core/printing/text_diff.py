"""The text comparison used by sheets, meeting papers and history pages (domain.md §3.9).

Lists are compared item by item, ignoring item numbers. Prose is compared word by word within the changed clause. Moved
text is marked, except within a plain list. A date, a number with its counter or an address part counts as one word, so
a mark never covers a single digit of 「令和4年6月」 or separates a character from its combining mark. The marked text
of a printed sheet leaves out deleted words.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from contextvars import ContextVar
from difflib import SequenceMatcher
from itertools import groupby, pairwise, product
from typing import NamedTuple

from django.utils.html import escape
from django.utils.safestring import SafeString, mark_safe

from nerima_core.printing import text_structure
from nerima_core.printing.item_numbers import item_numbers
from nerima_core.printing.text_structure import NUMBER, Group, Pair, normalize_separator


class Run(NamedTuple):
    """A segment of a text diff, and whether it differs from the baseline. If `is_gone`, it is only in the baseline."""

    text: str
    changed: bool
    is_gone: bool = False


_STOPS = r"、。，．・：；｜\s（）()〔〕「」『』【】［］＜＞"
# An item number counts as part of the separator, so that a renumbered item is not seen as new.
_NUMBERING = r"(?<=\n)(?:[（(][0-9０-９]{1,3}[)）]|[⑴-⒇①-⑳])"
_COMBINING = "[\u0300-\u036f\u3099\u309a\u200d\ufe00-\ufe0f\U000e0100-\U000e01ef]"
# Matches a phrase and the separators after it. Either may be empty.
_PHRASES = re.compile(f"([^{_STOPS}]*)((?:{_NUMBERING}|[{_STOPS}]{_COMBINING}*)*)")
_SEPARATOR = re.compile(r"[\W_]+")
_BRACKETS = dict(zip("（(〔「『【［＜", "）)〕」』】］＞", strict=True))
_STOP = re.compile(f"。{_COMBINING}*")
_SENTENCE_START = re.compile(r"(?:^|[。\n])(?:[（(][0-9０-９]{1,3}[)）]|[⑴-⒇①-⑳・○※\s])*$")
_WORDS = re.compile(
    "(?:"
    r"(?:明治|大正|昭和|平成|令和)?\s*[\d元]+\s*年(?:\s*\d+\s*月)?(?:\s*\d+\s*日)?"  # 令和4年6月, 2021年12月3日
    r"|\d+\s*月(?:\s*\d+\s*日)?"
    r"|[\d０-９A-Za-zＡ-Ｚａ-ｚ]+(?:[-‐－−.,，．][\d０-９A-Za-zＡ-Ｚａ-ｚ]+)*[年月日号条項人件名回期]?"
    rf"|(?:[ァ-ヺー]{_COMBINING}*)+"
    rf"|(?:[一-鿿㐀-䶿豈-﫿𠀀-𪛟々〆ヵヶ]{_COMBINING}*)+"
    rf"|(?:[ぁ-ゖ]{_COMBINING}*)+"
    r"|\s+|."
    f"){_COMBINING}*",
    re.DOTALL,
)
_WIDE_NUMBER = re.compile(r"[０-９][０-９，．－]{0,14}[０-９]")
_CLAUSE_TO_SPLIT = 8  # a changed phrase longer than this is searched for the words that changed
_BRIDGE = 2  # an unchanged word this short between two changed ones is marked with them
_END = re.compile("[。\n]")
_ITEM = 2  # in prose, the minimum length of a phrase that can count as moved
_Key = tuple[Group, str]
# Set while reprinting the packet of a meeting held under an earlier release, which did not mark moved phrases.
IGNORES_MOVES: ContextVar[bool] = ContextVar("ignores_moves", default=False)


def runs(text: str, baseline: str | None) -> list[Run]:
    """Split `text` into segments that are changed or unchanged from `baseline`. If it is None, nothing is changed."""
    if baseline is None or text == baseline:
        return [Run(text, False)] if text else []
    if not baseline.strip():
        return _by_line([Run(text, True)])
    pieces = [run for run in compare(text, baseline) if not run.is_gone]
    if not any(run.changed for run in pieces) and Counter(text) != Counter(baseline):
        pieces = list(_compare_separators(*_cut_both(text, baseline)))
    return _by_line(_trimmed(_joined(_bridged(_joined(pieces)))))


def compare(text: str, baseline: str) -> list[Run]:
    """Return the diff of `text` against `baseline` as segments, including the deleted ones (`is_gone`)."""
    new, old = _cut_both(text, baseline)
    return [run for run in _compare_phrases(new, old, _is_list(text, baseline)) if run.text]


def removed_items(text: str, baseline: str) -> list[str]:
    """Return the list items of `baseline` that `text` lacks.

    For prose, return the passages deleted without replacement.
    """
    pieces = compare(text, baseline)
    found = []
    for run, following in pairwise([*pieces, Run("", False)]):
        if run.is_gone and run.changed and (_is_list(text, baseline) or not following.changed):
            found.append(run.text.strip() + _BRACKETS.get(_unclosed_bracket(run.text), ""))
    return found


def added_items(text: str, baseline: str) -> list[str]:
    """Return the list items of `text` that `baseline` lacks, or [] if the texts are prose."""
    return removed_items(baseline, text) if _is_list(text, baseline) else []


def _is_list(text: str, baseline: str) -> bool:
    both = text + baseline
    return "。" not in both and ("、" in both or len(item_numbers(text) + item_numbers(baseline)) > 2)


def html(pieces: Sequence[Run]) -> SafeString:
    """Return diff segments as escaped HTML, with changes in `<b class="chg">` and full-width numbers
    kept on one line.
    """
    parts = (f'<b class="chg">{_escaped(run.text)}</b>' if run.changed else _escaped(run.text) for run in pieces)
    return mark_safe("".join(parts))  # noqa: S308  (every part is escaped just above)


def _escaped(text: str) -> str:
    # A line may break between full-width digits, unlike half-width ones.
    return _WIDE_NUMBER.sub(r'<span class="number">\g<0></span>', escape(text))


def _cut(text: str, numbers: Sequence[tuple[int, int]] = ()) -> list[Pair]:
    """Split `text` into (phrase, separator) pairs. The item numbers at the offsets `numbers` count as separators."""
    pairs: list[Pair] = []
    position = 0
    for start, end in [*numbers, (len(text), len(text))]:
        pairs += [pair for pair in _PHRASES.findall(text[position:start]) if pair != ("", "")]
        if start < end:
            phrase, separator = pairs.pop() if pairs else ("", "")
            pairs.append((phrase, separator + text[start:end]))
        position = end
    return pairs


def _cut_both(text: str, baseline: str) -> tuple[list[Pair], list[Pair]]:
    """Split both texts into (phrase, separator) pairs, with item numbers as separators or not, whichever matches best.

    A list that lost an item may keep its old numbers, which then match only as part of their items.
    """

    def distance(cuts: tuple[list[Pair], ...]) -> int:
        new, old = (Counter(phrase for phrase, _ in pairs if phrase) for pairs in cuts)
        return (new - old).total() + (old - new).total()

    new_cuts, old_cuts = ([_cut(words, item_numbers(words)), _cut(words)] for words in (text, baseline))
    return min(product(new_cuts, old_cuts), key=distance)


def _compare_phrases(new: list[Pair], old: list[Pair], by_item: bool) -> list[Run]:
    """Diff two texts phrase by phrase.

    A moved phrase is marked, except in a plain list or if `IGNORES_MOVES` is set.
    """
    ignores_order = IGNORES_MOVES.get() or (text_structure.is_plain_list(new) and text_structure.is_plain_list(old))
    new_keys = _keys(new, old, ignores_order)
    old_keys = _keys(old, new, ignores_order)
    opcodes = SequenceMatcher(None, old_keys, new_keys, autojunk=False).get_opcodes()
    places = [opcode for opcode in opcodes if opcode[0] != "equal"]
    shortest = 1 if by_item else _ITEM
    gone = Counter(key for _, start, end, _, _ in places for key in old_keys[start:end] if len(key[1]) >= shortest)
    come = Counter(key for _, _, _, start, end in places for key in new_keys[start:end] if len(key[1]) >= shortest)
    moved = set()
    if not ignores_order:
        moved = {phrase for _, phrase in gone} & {phrase for _, phrase in come}
        gone.clear()
        come.clear()
    pieces: list[Run] = []
    for tag, old_from, old_to, new_from, new_to in opcodes:
        if tag == "equal":
            pieces += _kept(new[new_from:new_to], old[old_from:old_to], ignores_order)
            continue
        left = [old[at] for at in range(old_from, old_to) if not _has_moved(old_keys[at], come)]
        here = [(_has_moved(new_keys[at], gone), new[at]) for at in range(new_from, new_to)]
        if (
            left
            and not here
            and pieces
            and normalize_separator(old[old_from - 1][1]) != normalize_separator(pieces[-1].text)
        ):
            pieces += _deleted_at_end(left, old[old_from - 1][1], pieces.pop())
            continue
        # A moved phrase would be left unmarked if it were compared word by word with itself.
        moved_here = moved & {phrase for _, (phrase, _) in here}
        clause, _ = _block([pair for pair in old[old_from:old_to] if pair[0] not in moved_here])
        pieces += _replaced(here, left, "" if by_item else clause)
    return pieces


def _keys(pairs: list[Pair], other: list[Pair], ignores_order: bool) -> list[_Key]:
    """Return a (group, phrase) key for matching each phrase of a text against the `other` text in a diff.

    The group is the phrase's heading and, unless `ignores_order`, its context from `text_structure.owners`. A heading
    that only one of the texts has is taken as reworded and does not define a group.
    """
    shared = set(text_structure.headings(other))
    found = [heading if heading in shared else ("", "") for heading in text_structure.headings(pairs)]
    if not ignores_order:
        found = [heading + owner for heading, owner in zip(found, text_structure.owners(pairs, other), strict=True)]
    return [(group, phrase) for group, (phrase, _) in zip(found, pairs, strict=True)]


def _kept(new: list[Pair], old: list[Pair], ignores_order: bool) -> Iterator[Run]:
    """Yield segments for the phrases that both texts have in the same order.

    Unless `ignores_order` is set, a phrase that ended up in another line or sentence counts as changed.
    """
    shift = 0
    for (phrase, separator), (_, former) in zip(new, old, strict=True):
        has_changed = bool(shift) and not ignores_order
        if has_changed:
            yield Run(phrase, True, is_gone=True)
        yield Run(phrase, has_changed)
        yield Run(separator, False)
        ends_now = bool(_END.search(normalize_separator(separator)))
        ended = bool(_END.search(normalize_separator(former)))
        shift = 0 if ends_now and ended else shift + ends_now - ended


def _has_moved(key: _Key, elsewhere: Counter[_Key]) -> bool:
    """Return whether the phrase also occurs in `elsewhere`, and use up one of its occurrences there."""
    elsewhere[key] -= 1
    return elsewhere[key] >= 0


def _deleted_at_end(left: list[Pair], comma: str, closing: Run) -> list[Run]:
    """Return the segments for items deleted from the end of a group: the `comma` before them, the items, then
    `closing`.
    """
    text, end = _block([(phrase, NUMBER.sub("", separator)) for phrase, separator in left if phrase])
    return [
        Run(NUMBER.sub("", comma), False, is_gone=True),
        Run(text, True, is_gone=True),
        Run(end.removesuffix(NUMBER.sub("", closing.text)), False, is_gone=True),
        closing,
    ]


def _replaced(here: list[tuple[bool, Pair]], left: list[Pair], clause: str) -> Iterator[Run]:
    """Yield the diff segments for one place where two texts differ.

    `here` has the new text's phrases there, each with a flag that is True if it was only moved. `left` has the deleted
    phrases. A long new phrase is compared word by word with the `clause` that it replaces.
    """
    blocks = [(moved, *_block([pair for _, pair in run])) for moved, run in groupby(here, key=lambda item: item[0])]
    reworded = [text for moved, text, _ in blocks if clause and not moved and len(text) > _CLAUSE_TO_SPLIT]
    if not reworded:
        text, end = _block([(phrase, NUMBER.sub("", separator)) for phrase, separator in left if phrase])
        yield Run(text, True, is_gone=True)
        yield Run(end if not blocks or blocks[0][0] else "", False, is_gone=True)
    for moved, text, end in blocks:
        if not moved and text in reworded:
            yield from (run for run in _compare_words(text, clause) if text == reworded[0] or not run.is_gone)
        else:
            yield Run(text, not moved)
        yield Run(end, False)


def _block(pairs: list[tuple[str, str]]) -> tuple[str, str]:
    """Join the phrases, and return the text and the final separator separately."""
    end = pairs[-1][1] if pairs else ""
    text = "".join(phrase + separator for phrase, separator in pairs)
    return text.removesuffix(end), end


def _compare_separators(new: list[tuple[str, str]], old: list[tuple[str, str]]) -> Iterator[Run]:
    """Yield segments that mark each phrase whose separator changed, for a text with no new phrases.

    Nothing is marked if the two texts have different numbers of phrases.
    """
    for at, (phrase, separator) in enumerate(new):
        same = len(new) != len(old) or separator == old[at][1]
        yield Run(phrase + separator, not same)


def _compare_words(text: str, baseline: str) -> Iterator[Run]:
    """Diff two clauses word by word, never marking their common start and end.

    If the rest has so little in common that words would match by chance, it is marked as a whole.
    """
    new, old = _WORDS.findall(text), _WORDS.findall(baseline)
    head = _common_prefix_length(new, old)
    tail = _common_prefix_length(new[head:][::-1], old[head:][::-1])
    middle_new, middle_old = new[head : len(new) - tail], old[head : len(old) - tail]
    yield Run("".join(new[:head]), False)
    matcher = SequenceMatcher(None, middle_old, middle_new, autojunk=False)
    if matcher.ratio() < 0.4:
        yield Run("".join(middle_old), True, is_gone=True)
        yield Run("".join(middle_new), True)
    else:
        for tag, old_from, old_to, new_from, new_to in matcher.get_opcodes():
            if tag != "equal":
                yield Run("".join(middle_old[old_from:old_to]), True, is_gone=True)
            yield Run("".join(middle_new[new_from:new_to]), tag != "equal")
    yield Run("".join(new[len(new) - tail :]), False)


def _common_prefix_length(one: Sequence[str], other: Sequence[str]) -> int:
    """Return the number of words in the common prefix of two word sequences."""
    pairs = zip(one, other, strict=False)
    return next((at for at, (left, right) in enumerate(pairs) if left != right), min(len(one), len(other)))


def _joined(pieces: Sequence[Run]) -> list[Run]:
    """Merge adjacent segments that are both changed or both unchanged, and drop empty ones."""
    joined: list[Run] = []
    for piece in (piece for piece in pieces if piece.text):
        if joined and joined[-1].changed == piece.changed:
            piece = Run(joined.pop().text + piece.text, piece.changed)
        joined.append(piece)
    return joined


def _bridged(pieces: Sequence[Run]) -> list[Run]:
    """Mark short words between two changes as changed too, so that a phrase has one mark. Separators stay unmarked."""
    last = len(pieces) - 1
    return [
        Run(run.text, run.changed or (0 < at < last and len(run.text) <= _BRIDGE and not _SEPARATOR.search(run.text)))
        for at, run in enumerate(pieces)
    ]


def _trimmed(pieces: Sequence[Run]) -> list[Run]:
    """Unmark punctuation and spaces at the edges of each change, unless the change consists of nothing else.

    Then extend the marks to matching brackets, and to the full stop of a sentence that is entirely new.
    """
    trimmed: list[Run] = []
    for run in pieces:
        body = run.text.strip("、。，．・： \t\n　｜")
        if not run.changed or not body:
            trimmed.append(run)
            continue
        start = run.text.index(body)
        if start and re.match(_COMBINING, body):  # keep a combining mark with its punctuation character
            start -= 1
            body = run.text[start] + body
        edges = (Run(run.text[:start], False), Run(body, True), Run(run.text[start + len(body) :], False))
        trimmed += [edge for edge in edges if edge.text]
    return _include_full_stops(_include_brackets(trimmed))


def _include_brackets(pieces: Sequence[Run]) -> list[Run]:
    """Extend each change to an adjacent bracket whose partner is inside it, as in
    「母子保健に関する業務（0701-01）」.
    """
    done: list[Run] = []
    for run in pieces:
        close = _BRACKETS.get(_unclosed_bracket(done[-1].text)) if done and done[-1].changed else None
        if close and run.text.startswith(close):
            done[-1] = Run(done[-1].text + close, True)
            run = Run(run.text[1:], False)
        opener = _missing_opener(run.text) if run.changed else ""
        if opener and done and not done[-1].changed and done[-1].text.endswith(opener):
            done[-1] = Run(done[-1].text[:-1], False)
            run = Run(opener + run.text, True)
        done.append(run)
    return _joined(done)


def _missing_opener(text: str) -> str:
    """Return the opening bracket for the first unmatched closing bracket in `text`, or ""."""
    opened: list[str] = []
    openers = {close: opener for opener, close in _BRACKETS.items()}
    for char in text:
        if char in _BRACKETS:
            opened.append(char)
        elif char in openers and (not opened or opened.pop() != openers[char]):
            return openers[char]
    return ""


def _unclosed_bracket(text: str) -> str:
    """Return the last opening bracket in `text` that is not closed, or ""."""
    opened: list[str] = []
    for char in text:
        if char in _BRACKETS:
            opened.append(char)
        elif opened and char == _BRACKETS[opened[-1]]:
            opened.pop()
    return opened[-1] if opened else ""


def _include_full_stops(pieces: Sequence[Run]) -> list[Run]:
    """Extend the change mark to the full stop of each sentence that is entirely new."""
    done: list[Run] = []
    at_start, new_so_far = True, False  # state of the sentence that the previous run is in
    for run in pieces:
        if new_so_far and (stop := _STOP.match(run.text)):
            done.append(Run(stop[0], True))
            run = Run(run.text[stop.end() :], False)
        done.append(run)
        new_so_far = run.changed and at_start
        at_start = bool(_SENTENCE_START.search(run.text))
    return _joined(done)


def _by_line(pieces: Sequence[Run]) -> list[Run]:
    """Split changed segments at line breaks, leaving the line breaks unmarked."""
    cut = [Run(part, run.changed and part != "\n") for run in pieces for part in re.split("(\n)", run.text)]
    return _joined(cut)
