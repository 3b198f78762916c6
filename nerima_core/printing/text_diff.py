"""The one comparison of two texts, for sheets, papers and histories (domain.md §3.9).

Lists are compared item by item, without their numbers; prose word by word inside the clause that changed. Whatever has
moved is marked, except in one plain list. A date, a number with its counter or an address part is one word, so that no
mark stands on a lone digit of 「令和4年6月」 or between a character and the sign that belongs to it.
Words that were taken out leave no mark on paper.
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
from nerima_core.printing.text_structure import NUMBER, Group, Pair, shape


class Run(NamedTuple):
    """A piece of the new text, and whether it differs from the baseline. One that `is_gone` is of the baseline."""

    text: str
    changed: bool
    is_gone: bool = False


_STOPS = r"、。，．・：；｜\s（）()〔〕「」『』【】［］＜＞"
# The number of a list item is part of the separator: an item that moved gets another one, and is no new item.
_NUMBERING = r"(?<=\n)(?:[（(][0-9０-９]{1,3}[)）]|[⑴-⒇①-⑳])"
_COMBINING = "[\u0300-\u036f\u3099\u309a\u200d\ufe00-\ufe0f\U000e0100-\U000e01ef]"
# A phrase and what stands behind it; both may be empty.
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
_ITEM = 2  # in prose, a phrase this long that stood elsewhere in the baseline has moved
_Key = tuple[Group, str]
# Set while the packet of a meeting is reprinted that was held when moved phrases had no mark in any text.
IGNORES_MOVES: ContextVar[bool] = ContextVar("ignores_moves", default=False)


def runs(text: str, baseline: str | None) -> list[Run]:
    """`text` cut into changed and unchanged pieces; joined they are `text`. Without a baseline nothing is changed."""
    if baseline is None or text == baseline:
        return [Run(text, False)] if text else []
    if not baseline.strip():
        return _by_line([Run(text, True)])
    pieces = [run for run in compare(text, baseline) if not run.is_gone]
    if not any(run.changed for run in pieces) and Counter(text) != Counter(baseline):
        pieces = list(_compare_separators(*_cut_both(text, baseline)))
    return _by_line(_trimmed(_joined(_bridged(_joined(pieces)))))


def compare(text: str, baseline: str) -> list[Run]:
    """Return the pieces of `text`, and between them what is gone from `baseline`."""
    new, old = _cut_both(text, baseline)
    return [run for run in _compare_phrases(new, old, _is_list(text, baseline)) if run.text]


def removed_items(text: str, baseline: str) -> list[str]:
    """Return the items that a list has lost. Of prose, return what went without anything in its place."""
    pieces = compare(text, baseline)
    found = []
    for run, following in pairwise([*pieces, Run("", False)]):
        if run.is_gone and run.changed and (_is_list(text, baseline) or not following.changed):
            found.append(run.text.strip() + _BRACKETS.get(_left_open(run.text), ""))
    return found


def added_items(text: str, baseline: str) -> list[str]:
    """Return the items that a list has gained; of prose, nothing."""
    return removed_items(baseline, text) if _is_list(text, baseline) else []


def _is_list(text: str, baseline: str) -> bool:
    both = text + baseline
    return "。" not in both and ("、" in both or len(item_numbers(text) + item_numbers(baseline)) > 2)


def html(pieces: Sequence[Run]) -> SafeString:
    """The pieces as markup: escaped, the changed ones in `<b class="chg">`, full-width numbers kept on one line."""
    parts = (f'<b class="chg">{_escaped(run.text)}</b>' if run.changed else _escaped(run.text) for run in pieces)
    return mark_safe("".join(parts))  # noqa: S308  (every part is escaped just above)


def _escaped(text: str) -> str:
    # Between full-width digits a line may break, between half-width ones not.
    return _WIDE_NUMBER.sub(r'<span class="number">\g<0></span>', escape(text))


def _cut(text: str, numbers: Sequence[tuple[int, int]] = ()) -> list[Pair]:
    """The `numbers` of items join the separators before them."""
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
    """A list that has lost an item may keep its old numbers, which then match only as parts of their items."""

    def distance(cuts: tuple[list[Pair], ...]) -> int:
        new, old = (Counter(phrase for phrase, _ in pairs if phrase) for pairs in cuts)
        return (new - old).total() + (old - new).total()

    new_cuts, old_cuts = ([_cut(words, item_numbers(words)), _cut(words)] for words in (text, baseline))
    return min(product(new_cuts, old_cuts), key=distance)


def _compare_phrases(new: list[Pair], old: list[Pair], by_item: bool) -> list[Run]:
    """Phrase by phrase. Only in a plain list does an item move without a mark."""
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
        if left and not here and pieces and shape(old[old_from - 1][1]) != shape(pieces[-1].text):
            pieces += _gone_from_end(left, old[old_from - 1][1], pieces.pop())
            continue
        # Compared word by word with itself, a phrase that has moved would have no mark.
        moved_here = moved & {phrase for _, (phrase, _) in here}
        clause, _ = _block([pair for pair in old[old_from:old_to] if pair[0] not in moved_here])
        pieces += _replaced(here, left, "" if by_item else clause)
    return pieces


def _keys(pairs: list[Pair], other: list[Pair], ignores_order: bool) -> list[_Key]:
    """Pair each phrase with its group. A heading that only one text has was reworded, and names no group."""
    shared = set(text_structure.headings(other))
    found = [heading if heading in shared else ("", "") for heading in text_structure.headings(pairs)]
    if not ignores_order:
        found = [heading + owner for heading, owner in zip(found, text_structure.owners(pairs, other), strict=True)]
    return [(group, phrase) for group, (phrase, _) in zip(found, pairs, strict=True)]


def _kept(new: list[Pair], old: list[Pair], ignores_order: bool) -> Iterator[Run]:
    """Yield phrases that both texts have in this order. One that is now in another line or sentence has changed."""
    shift = 0
    for (phrase, separator), (_, former) in zip(new, old, strict=True):
        has_changed = bool(shift) and not ignores_order
        if has_changed:
            yield Run(phrase, True, is_gone=True)
        yield Run(phrase, has_changed)
        yield Run(separator, False)
        ends_now = bool(_END.search(shape(separator)))
        ended = bool(_END.search(shape(former)))
        shift = 0 if ends_now and ended else shift + ends_now - ended


def _has_moved(key: _Key, elsewhere: Counter[_Key]) -> bool:
    """Each phrase of `elsewhere` answers for one."""
    elsewhere[key] -= 1
    return elsewhere[key] >= 0


def _gone_from_end(left: list[Pair], comma: str, closing: Run) -> list[Run]:
    """The last items of a group went with the `comma` before them, and stood before the group's `closing`."""
    text, end = _block([(phrase, NUMBER.sub("", separator)) for phrase, separator in left if phrase])
    return [
        Run(NUMBER.sub("", comma), False, is_gone=True),
        Run(text, True, is_gone=True),
        Run(end.removesuffix(NUMBER.sub("", closing.text)), False, is_gone=True),
        closing,
    ]


def _replaced(here: list[tuple[bool, Pair]], left: list[Pair], clause: str) -> Iterator[Run]:
    """The phrases of one changed place, each with whether it only moved here, and those that have `left` the text.

    A long new phrase is compared word by word with the `clause` that stood in its place.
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
    """The text of some phrases, and apart from it the separators behind the last one."""
    end = pairs[-1][1] if pairs else ""
    text = "".join(phrase + separator for phrase, separator in pairs)
    return text.removesuffix(end), end


def _compare_separators(new: list[tuple[str, str]], old: list[tuple[str, str]]) -> Iterator[Run]:
    """For a text whose phrases all stand in the baseline: a separator that differs is marked with its phrase."""
    for at, (phrase, separator) in enumerate(new):
        same = len(new) != len(old) or separator == old[at][1]
        yield Run(phrase + separator, not same)


def _compare_words(text: str, baseline: str) -> Iterator[Run]:
    """Word by word, unless the two clauses have so little in common that single words would be matched by chance.

    What both have at their start and at their end is common in any case.
    """
    new, old = _WORDS.findall(text), _WORDS.findall(baseline)
    head = _common(new, old)
    tail = _common(new[head:][::-1], old[head:][::-1])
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


def _common(one: Sequence[str], other: Sequence[str]) -> int:
    """How many words the two have in common at their start."""
    pairs = zip(one, other, strict=False)
    return next((at for at, (left, right) in enumerate(pairs) if left != right), min(len(one), len(other)))


def _joined(pieces: Sequence[Run]) -> list[Run]:
    """Neighbours of one kind become one piece."""
    joined: list[Run] = []
    for piece in (piece for piece in pieces if piece.text):
        if joined and joined[-1].changed == piece.changed:
            piece = Run(joined.pop().text + piece.text, piece.changed)
        joined.append(piece)
    return joined


def _bridged(pieces: Sequence[Run]) -> list[Run]:
    """Short words between two changes are marked with them, so that one phrase carries one mark; separators are not."""
    last = len(pieces) - 1
    return [
        Run(run.text, run.changed or (0 < at < last and len(run.text) <= _BRIDGE and not _SEPARATOR.search(run.text)))
        for at, run in enumerate(pieces)
    ]


def _trimmed(pieces: Sequence[Run]) -> list[Run]:
    """Punctuation and blanks at the edges of a change lose the mark, unless the change is nothing else."""
    trimmed: list[Run] = []
    for run in pieces:
        body = run.text.strip("、。，．・： \t\n　｜")
        if not run.changed or not body:
            trimmed.append(run)
            continue
        start = run.text.index(body)
        if start and re.match(_COMBINING, body):  # a sign stays with the stop that it stands on
            start -= 1
            body = run.text[start] + body
        edges = (Run(run.text[:start], False), Run(body, True), Run(run.text[start + len(body) :], False))
        trimmed += [edge for edge in edges if edge.text]
    return _with_their_stops(_with_their_brackets(trimmed))


def _with_their_brackets(pieces: Sequence[Run]) -> list[Run]:
    """A bracket that opens in a change closes in it, and the other way round: 「母子保健に関する業務（0701-01）」."""
    done: list[Run] = []
    for run in pieces:
        close = _BRACKETS.get(_left_open(done[-1].text)) if done and done[-1].changed else None
        if close and run.text.startswith(close):
            done[-1] = Run(done[-1].text + close, True)
            run = Run(run.text[1:], False)
        opener = _not_opened(run.text) if run.changed else ""
        if opener and done and not done[-1].changed and done[-1].text.endswith(opener):
            done[-1] = Run(done[-1].text[:-1], False)
            run = Run(opener + run.text, True)
        done.append(run)
    return _joined(done)


def _not_opened(text: str) -> str:
    """What would open the first bracket that `text` closes without having opened it; empty for none."""
    opened: list[str] = []
    openers = {close: opener for opener, close in _BRACKETS.items()}
    for char in text:
        if char in _BRACKETS:
            opened.append(char)
        elif char in openers and (not opened or opened.pop() != openers[char]):
            return openers[char]
    return ""


def _left_open(text: str) -> str:
    """The last bracket that `text` opens and does not close; empty for none."""
    opened: list[str] = []
    for char in text:
        if char in _BRACKETS:
            opened.append(char)
        elif opened and char == _BRACKETS[opened[-1]]:
            opened.pop()
    return opened[-1] if opened else ""


def _with_their_stops(pieces: Sequence[Run]) -> list[Run]:
    """A sentence that is new from its first to its last character is marked with its full stop."""
    done: list[Run] = []
    at_start, new_so_far = True, False  # of the sentence that the last run belongs to
    for run in pieces:
        if new_so_far and (stop := _STOP.match(run.text)):
            done.append(Run(stop[0], True))
            run = Run(run.text[stop.end() :], False)
        done.append(run)
        new_so_far = run.changed and at_start
        at_start = bool(_SENTENCE_START.search(run.text))
    return _joined(done)


def _by_line(pieces: Sequence[Run]) -> list[Run]:
    """A mark ends with its line; the line ends themselves are not marked."""
    cut = [Run(part, run.changed and part != "\n") for run in pieces for part in re.split("(\n)", run.text)]
    return _joined(cut)
