"""What a new draft takes over from the one that it replaces (下書きの再作成).

A draft notes a digest of each part as it was drafted. So a part that the person rewrote can be told from one that the
facts or the layout have changed since: the first is kept, with the new facts in place of the old ones; the second is
new but for its blanks and, in 開示の実施, the items that are drafted as before.
"""

from datetime import date
from hashlib import sha256
from typing import Any

from disclosures.letters import blanks, values
from disclosures.letters.drafting import Words
from disclosures.letters.typed_value_warnings import ADDED
from nerima_core.history.fact_snapshots import Fact, changes
from nerima_core.printing.letterhead import SEALS
from nerima_core.printing.prose.paste_cleanup import clean
from nerima_core.printing.prose.placeholders import TO_FILL, alphanumerics

FACTS = "facts"  # disclosures.letters.fact_snapshots
CORRECTED = "corrected"  # by section, the letters of the text that its writer confirmed as a 誤記の訂正
SET_ASIDE = "set_aside"  # the texts of sections that the letter has lost, should its decision be changed back
_DRAFTED, _ITEMS = "drafted", "execution_items"
_EXECUTION, _PURPOSE = "text_execution", "text_purpose"
_HEAD = ("title", "seal", "to_postcode", "to_address", "to_name", "issuer", "lead")


def with_digests(words: Words) -> Words:
    """The words of a new draft, ready to be stored."""
    texts = {name: part[key] for name, (part, key) in _parts(words).items()}
    items = {_ITEMS: [_digest(line) for line in texts[_EXECUTION].split("\n")]} if _EXECUTION in texts else {}
    return words | {_DRAFTED: {name: _digest(text) for name, text in texts.items()} | items}


def has_own_title(words: Words) -> bool:
    """Whether the title is the writer's to type, because the layout gave none."""
    return not alphanumerics(words["title"]) or _was_edited(words, "title", words["title"])


def carry_over(old: Words, new: Words, paper_day: date) -> None:
    """Put into `new` what was typed into `old`."""
    before, drafted = {name: part[key] for name, (part, key) in _parts(old).items()}, old.get(_DRAFTED, {})
    before |= old.get(SET_ASIDE, {})
    if lost := {name: before[name] for name in (_EXECUTION, _PURPOSE) if name in before and name not in _parts(new)}:
        new[SET_ASIDE] = lost
        new[_DRAFTED] = {name: drafted[name] for name in (*lost, _ITEMS) if name in drafted} | new[_DRAFTED]
    is_same_address = new[_DRAFTED]["to_address"] == drafted.get("to_address", _digest(old["to_address"]))
    for name, (part, key) in _parts(new).items():
        typed = before.get(name)
        if typed is None or (name == "to_postcode" and not is_same_address):
            continue
        if name not in drafted:  # a draft of an earlier release: only what no fact can have written
            is_chosen = name == "seal" and typed in dict(SEALS)
            is_added = name in ("title", "to_postcode") and not part[key]
            part[key] = typed if is_chosen or is_added else _with_blanks(part[key], typed)
        elif _was_edited(old, name, typed):
            is_emptied = part.get("is_required") and not alphanumerics(typed)
            updated, as_before = _with_new_facts(typed, part[key], old, new)
            is_kept = drafted[name] == _digest(as_before) and not is_emptied
            fresh = _with_items(part[key], typed, drafted.get(_ITEMS, [])) if name == _EXECUTION else part[key]
            part[key] = updated if is_kept else _with_blanks(fresh, typed)
    values.carry_over(old, new, paper_day)
    for note in (ADDED, CORRECTED):
        if note in old:
            new[note] = old[note]


def replace_lines(words: Words, before: Words, after: Words) -> None:
    """Each line of `words` that reads as it was drafted `before` takes its wording of `after`; what was typed stays."""
    was, now = _parts(before), _parts(after)
    for name, (part, key) in _parts(words).items():
        if name in was and name in now and (old := was[name][0][key]) != (new := now[name][0][key]):
            lines = dict(zip(old.split("\n"), new.split("\n"), strict=False))
            part[key] = "\n".join(lines.get(line, line) for line in part[key].split("\n"))
            if words.get(_DRAFTED, {}).get(name) == _digest(old):
                words[_DRAFTED][name] = _digest(new)


def redrafted_parts(old: Words, new: Words) -> set[str]:
    """The parts that are drafted otherwise now, as far as `old` has their digests."""
    drafted = old.get(_DRAFTED, {})
    return {name for name, (part, key) in _parts(new).items() if drafted.get(name) not in (None, _digest(part[key]))}


def _with_new_facts(typed: str, fresh: str, old: Words, new: Words) -> tuple[str, str]:
    """`typed` with the new facts, and `fresh` with the old ones: its digest shows whether nothing else changed."""
    for one in changes(old.get(FACTS), [Fact(name, *pair) for name, pair in new.get(FACTS, {}).items()]):
        if one.before and one.after and typed.count(one.before) == fresh.count(one.after) > 0:
            typed, fresh = typed.replace(one.before, one.after), fresh.replace(one.after, one.before)
    return typed, fresh


def _parts(words: Words) -> dict[str, tuple[dict[str, Any], str]]:
    """Where each text is stored, by the name of its field."""
    head = {name: (words, name) for name in _HEAD}
    return head | {f"text_{section['key']}": (section, "text") for section in words["sections"]}


def _was_edited(words: Words, name: str, text: str) -> bool:
    return words.get(_DRAFTED, {}).get(name) not in (None, _digest(text))


def _digest(text: str) -> str:
    """Saving the editor cleans a text, which is no edit."""
    return sha256(clean(text).encode()).hexdigest()[:16]


def _with_items(text: str, typed: str, drafted: list[str]) -> str:
    """`text`, each line that is among the `drafted` digests as `typed` has it under the same label (・場所)."""
    items = {line.partition("　")[0]: line for line in typed.split("\n")}
    lines = text.split("\n")
    return "\n".join(items.get(one.partition("　")[0], one) if _digest(one) in drafted else one for one in lines)


def _with_blanks(text: str, typed: str) -> str:
    """`text`, each of its lines with blanks as `typed` has filled it."""
    if text == TO_FILL:
        return typed or text
    lines, unused = text.split("\n"), clean(typed).split("\n")
    for place, line in enumerate(lines):
        is_recognisable = TO_FILL in line and alphanumerics(line.replace(TO_FILL, ""))
        if is_recognisable and (found := next((one for one in unused if blanks.is_filling_of(one, clean(line))), "")):
            lines[place] = found
            unused.remove(found)
    return "\n".join(lines)
