"""Store a letter's dates, times and amounts in its content (`words`), and keep them in sync with its text.

`words[VALUES]` maps each name to its value, or to None while it is unknown. `words[LINES]` contains the lines that
print the values, split at their blanks, so that a value can be changed without searching the text. A letter of an
earlier release has neither (see disclosures.letters.notified_values).
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import asdict, dataclass
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError

from disclosures.letters import blanks
from disclosures.letters.named_blanks import NAMED, OFFER, BlankKind
from nerima_core.printing.prose.paste_cleanup import clean
from nerima_core.printing.prose.placeholders import TO_FILL, alphanumerics

VALUES = "values"
LINES = "value_lines"
EDITED = "edited_values"  # names of values whose line was edited by hand after entry
_DRAFTED = "drafted_value_lines"  # LINES as first generated, so that an overwritten blank can be refilled
_LEAD = "lead"
MARK = "\ufdd0"  # a Unicode noncharacter that delimits a value's name during drafting
_MARKED = re.compile(f"{MARK}({'|'.join(NAMED)}){MARK}")
_FIGURE = re.compile(r"\d")
Words = dict[str, Any]


@dataclass
class LetterLine:
    """A line of a letter's lead or of a section, split at the blanks that print stored values.

    `fixed` is the text before, between and after the blanks. `names` and `printed` give each blank's value name and
    current text.
    """

    part: str
    fixed: list[str]
    names: list[str]
    printed: list[str]

    @property
    def text(self) -> str:
        pairs = zip(self.fixed, [*self.printed, ""], strict=True)
        return "".join(words + printed for words, printed in pairs)

    @property
    def clauses(self) -> dict[str, tuple[str, str]]:
        """A dict from the name of each value in this line of a letter to the text (before, after) it, up to a comma."""
        around = zip(self.names, self.fixed, self.fixed[1:], strict=False)
        return {name: (before.rpartition("、")[2], after.partition("、")[0]) for name, before, after in around}


def is_stored_in(words: Mapping[str, Any]) -> bool:
    return VALUES in words


def day_in(words: Mapping[str, Any], name: str) -> date | None:
    value = words.get(VALUES, {}).get(name)
    return date.fromisoformat(value) if value else None


def formatted_value_in(words: Mapping[str, Any], name: str) -> str:
    """Return the date, time or amount `name` from a letter's content `words` as display text, or "" if unknown."""
    value = words.get(VALUES, {}).get(name)
    return blanks.format_value(NAMED[name].kind, value) if value else ""


def lines_of(words: Mapping[str, Any]) -> list[LetterLine]:
    return [LetterLine(**line) for line in words.get(LINES, [])]


def names_in(words: Mapping[str, Any], text: str) -> list[str]:
    """Return the names of the letter's stored dates, times and amounts that appear in its line `text`."""
    return next((line.names for line in lines_of(words) if line.text == text), [])


def blank_names(words: Mapping[str, Any], text: str) -> list[str] | None:
    """Return the value name of each unfilled blank in `text`, with "" for a free-text blank.

    Return None for a letter of an earlier release, which stores no values.
    """
    if not is_stored_in(words):
        return None
    lines = {line.text: line for line in lines_of(words)}
    names: list[str] = []
    for text_line in text.splitlines():
        line = lines.get(text_line, LetterLine("", [text_line], [], []))
        for fixed, name, printed in zip(line.fixed, [*line.names, ""], [*line.printed, ""], strict=True):
            names += [""] * fixed.count(TO_FILL)
            names += [name] * printed.count(TO_FILL)
    return names


def marks_for(facts: Mapping[str, str]) -> dict[str, str]:
    """Return a dict from the name of each date, time or amount in a letter to its placeholder during rendering.

    A value that is empty in `facts`, and is not one that the drafter enters, gets no placeholder, so its line is still
    omitted.
    """
    return {name: f"{MARK}{name}{MARK}" for name in NAMED if name in OFFER or facts[name]}


def store_marked(words: Words, facts: Mapping[str, str], owed: Iterable[str], paper_day: date) -> None:
    """Replace the placeholders in a new letter's text with their dates, times and amounts from `facts`.

    The values are also stored by name in `words`, the letter's content. The names in `owed` get an entry even if the
    text has no placeholder for them.
    """
    values: dict[str, str | None] = dict.fromkeys(owed)
    lines = []
    for part, text in _texts(words).items():
        text_lines = text.split("\n")
        for place, text_line in enumerate(text_lines):
            if _MARKED.search(text_line):
                line = _marked_line(part, clean(text_line), facts)
                values |= {name: _parsed_value(name, facts[name], "", paper_day) for name in line.names}
                text_lines[place] = line.text
                lines.append(line)
        _set_text(words, part, "\n".join(text_lines))
    for holder, key in [(words, "title"), (words, "to_name"), *((section, "heading") for section in words["sections"])]:
        holder[key] = _MARKED.sub(lambda mark: facts[mark[1]] or TO_FILL, holder[key])
    words[VALUES] = values
    words[_DRAFTED] = [asdict(line) for line in lines]
    _store_lines(words, lines)


def enter(words: Words, name: str, value: str) -> None:
    """Store a value in `words` and update the text that prints it.

    Raises ValidationError if the text has neither a blank for the value nor the value itself.
    """
    lines = lines_of(words)
    if not any(name in line.names for line in lines) and not _bind_written_value(words, lines, name, value):
        spelled = blanks.format_value(NAMED[name].kind, value) + blanks.UNITS.get(NAMED[name].kind, "")
        raise ValidationError(f"本文に「{spelled}」がありません。本文にも同じように記載してください。")
    for line in lines:
        before = line.text
        for place in (place for place, held in enumerate(line.names) if held == name):
            line.printed[place] = blanks.format_value(NAMED[name].kind, value, line.fixed[place])
        text_lines = _texts(words)[line.part].splitlines()
        _set_text(words, line.part, "\n".join(line.text if text == before else text for text in text_lines))
    words[VALUES][name] = value
    words[EDITED] = [edited for edited in words.get(EDITED, []) if edited != name]
    _store_lines(words, lines)


def sync_with_text(words: Words, paper_day: date) -> set[str]:
    """Update a letter's stored dates, times and amounts from its edited text.

    Return the names of the previously known values whose line was reworded. An unchanged line keeps its values, and
    text written exactly in a value's place becomes that value. In a reworded line, a value is kept only if its section
    still contains it exactly once. Every other value becomes unknown.
    """
    if not is_stored_in(words):
        return set()
    stored = dict(words[VALUES])
    unclaimed = {part: text.splitlines() for part, text in _texts(words).items()}
    kept = []
    changed = []
    for line in lines_of(words):
        if line.text in unclaimed.get(line.part, []):
            unclaimed[line.part].remove(line.text)
            kept.append(line)
        else:
            changed.append(line)
    found: dict[str, set[str | None]] = {name: set() for name in stored}
    for name in (name for line in kept for name in line.names):
        found[name].add(stored[name])
    drafted = [LetterLine(**line) for line in words[_DRAFTED] if not any(found[name] for name in line["names"])]
    for typed in _retyped_lines(changed + drafted, unclaimed, paper_day):
        for name, before, printed in zip(typed.names, typed.fixed, typed.printed, strict=False):
            found[name].add(_parsed_value(name, printed, before, paper_day))
        kept.append(typed)
    for name, value in stored.items():
        if value and not found[name] and _bind_written_value(words, kept, name, value):
            found[name].add(value)
    words[VALUES] = {name: each.pop() if len(each) == 1 else None for name, each in found.items()}
    _store_lines(words, kept)
    return {name for line in changed for name in _rewritten(line, kept, stored, words[VALUES])}


def carry_over(old: Words, new: Words, paper_day: date) -> None:
    """Copy the entered dates, times and amounts from a letter's `old` content to its redrafted `new` content.

    `new` must already have the edited texts of `old`.
    """
    texts = {part: text.splitlines() for part, text in _texts(new).items()}
    fresh = lines_of(new)
    fresh_texts = {line.text for line in fresh}
    taken = [line for line in lines_of(old) if line.text in texts.get(line.part, []) and line.text not in fresh_texts]
    names = {name for line in taken for name in line.names}
    new[VALUES] |= {name: old[VALUES][name] for name in names}
    still_drafted = [line for line in fresh if line.text in texts[line.part] or not names.intersection(line.names)]
    _store_lines(new, still_drafted + taken)
    new[EDITED] = [name for name in old.get(EDITED, []) if name in new[VALUES]]
    sync_with_text(new, paper_day)
    for name in open_names(new):
        if value := old.get(VALUES, {}).get(name):
            enter(new, name, value)


def open_names(words: Mapping[str, Any]) -> list[str]:
    """Return the names of the dates, times and amounts that are still blank in a letter's text."""
    pairs = (pair for line in lines_of(words) for pair in zip(line.names, line.printed, strict=True))
    return [name for name, printed in pairs if TO_FILL in printed]


def _marked_line(part: str, text: str, facts: Mapping[str, str]) -> LetterLine:
    pieces = _MARKED.split(text)
    line = LetterLine(part, pieces[::2], pieces[1::2], [facts[name] or TO_FILL for name in pieces[1::2]])
    for place, name in enumerate(line.names):
        if NAMED[name].kind == BlankKind.HOUR:  # a time includes its own 時, as minutes may follow
            line.printed[place] += blanks.HOUR
            line.fixed[place + 1] = line.fixed[place + 1].removeprefix(blanks.HOUR)
    return line


def _retyped_lines(lines: list[LetterLine], texts: Mapping[str, list[str]], paper_day: date) -> Iterator[LetterLine]:
    """Yield a LetterLine for each edited line of a letter that is one of `lines` with other values filled in.

    `texts` has the edited lines by section. A line's ending may differ too.
    """
    for part, text_lines in texts.items():
        for text in text_lines:
            readings = [_retyped(line, text, paper_day) for line in lines if line.part == part]
            best = max(readings, key=lambda reading: len(reading.names), default=None)
            if best and best.names:
                yield best


def _retyped(line: LetterLine, text: str, paper_day: date) -> LetterLine:
    """Parse `text` as an edited version of a letter's `line`, to locate the dates, times and amounts in it.

    The line's ending may differ. The result has a place for each value that is valid or still blank, and none if `text`
    does not match.
    """
    *leading, ending = line.fixed
    start = "".join(f"{re.escape(words)}(.+?)" for words in leading)
    match = re.fullmatch(f"{start}({re.escape(ending[0])}.*)" if ending else f"{start}()", text)
    if match is None:
        return LetterLine(line.part, [text], [], [])
    typed = LetterLine(line.part, [""], [], [])
    for words, name, printed in zip(leading, line.names, match.groups(), strict=False):
        typed.fixed[-1] += words
        if printed.removesuffix(blanks.HOUR) == TO_FILL or _parsed_value(name, printed, words, paper_day):
            typed.names.append(name)
            typed.printed.append(printed)
            typed.fixed.append("")
        else:
            typed.fixed[-1] += printed
    typed.fixed[-1] += match.groups()[-1]
    return typed


def _rewritten(
    line: LetterLine, now: list[LetterLine], before: Mapping[str, str | None], after: Mapping[str, str | None]
) -> list[str]:
    """Return the names of the dates, times and amounts in a letter's `line` that an edit changed or reworded.

    Only values that were known `before` count. A line that contains only its value acts as that value's input field, so
    it counts only if the value became unknown.
    """
    known = [name for name in line.names if before[name]]
    if not alphanumerics("".join(line.fixed)):
        return [name for name in known if not after[name]]
    clauses = {name: clause for present in now for name, clause in present.clauses.items()}
    return [name for name in known if after[name] != before[name] or clauses.get(name) != line.clauses[name]]


def _bind_written_value(words: Words, lines: list[LetterLine], name: str, value: str) -> bool:
    """Find `value` written out in a letter's text, and record that place in `lines` as printing the value `name`.

    Return whether that succeeded, which it does only if the value's section has exactly one such place.
    """
    kind = NAMED[name].kind
    spelled = blanks.format_value(kind, value)
    part = NAMED[name].section if NAMED[name].section in _texts(words) else _LEAD
    pattern = re.compile(rf"(?<![\d,月]){re.escape(spelled)}(?={blanks.UNITS.get(kind, '')}(?![\d半]))")
    known = {line.text: line for line in lines if line.part == part}
    places = []
    for text in _texts(words)[part].splitlines():
        line = known.get(text, LetterLine(part, [text], [], []))
        places += [(line, at, match) for at, fixed in enumerate(line.fixed) for match in pattern.finditer(fixed)]
    if len(places) != 1:
        return False
    line, at, match = places[0]
    if not line.names:
        lines.append(line)
    line.fixed[at : at + 1] = [match.string[: match.start()], match.string[match.end() :]]
    line.names = [*line.names[:at], name, *line.names[at:]]
    line.printed.insert(at, spelled)
    return True


def _parsed_value(name: str, typed: str, before: str, paper_day: date) -> str | None:
    try:
        return blanks.value_of(NAMED[name].kind, typed, paper_day, before) if _FIGURE.search(typed) else None
    except ValidationError:
        return None


def _texts(words: Mapping[str, Any]) -> dict[str, str]:
    return {_LEAD: words[_LEAD]} | {section["key"]: section["text"] for section in words["sections"]}


def _set_text(words: Words, part: str, text: str) -> None:
    if part == _LEAD:
        words[_LEAD] = text
    for section in words["sections"]:
        if section["key"] == part:
            section["text"] = text


def _store_lines(words: Words, lines: Iterable[LetterLine]) -> None:
    words[LINES] = [asdict(line) for line in lines]
