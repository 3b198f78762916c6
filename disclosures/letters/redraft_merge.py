"""Carry a user's edits over to the new draft when a letter is redrafted (下書きの再作成).

A draft stores a digest of each part as it was generated. This distinguishes a part that the user edited from one that
changed because the facts or the layout changed. An edited part is kept, with new facts substituted for the old. A
changed part is regenerated, keeping only its filled-in blanks and, in the disclosure section (開示の実施), the items
whose generated text is unchanged.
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
CORRECTED = "corrected"  # section key to the normalized text confirmed as a clerical correction (誤記の訂正)
SET_ASIDE = "set_aside"  # texts of dropped sections, kept in case the decision is changed back
_DRAFTED, _ITEMS = "drafted", "execution_items"
_EXECUTION, _PURPOSE = "text_execution", "text_purpose"
_HEAD = ("title", "seal", "to_postcode", "to_address", "to_name", "issuer", "lead")


def with_digests(words: Words) -> Words:
    """Return a new draft letter's content (`words`) plus a hash of each generated text, to detect later edits."""
    texts = {name: part[key] for name, (part, key) in _parts(words).items()}
    items = {_ITEMS: [_digest(line) for line in texts[_EXECUTION].split("\n")]} if _EXECUTION in texts else {}
    return words | {_DRAFTED: {name: _digest(text) for name, text in texts.items()} | items}


def has_own_title(words: Words) -> bool:
    """Return whether a user must write, or has edited, the title in a letter's content (`words`).

    The user must write it if the generated title is empty.
    """
    return not alphanumerics(words["title"]) or _was_edited(words, "title", words["title"])


def carry_over(old: Words, new: Words, paper_day: date) -> None:
    """Copy the user's edits and entered values from a letter's `old` content into its regenerated `new`
    one, in place.
    """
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
        if name not in drafted:  # earlier release's draft: keep only what no fact can have produced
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
    """Update, in place, the lines of a letter's content `words` that the user has not edited.

    `before` and `after` are the content as generated earlier and now. A line that equals one in `before` becomes its
    counterpart in `after`.
    """
    was, now = _parts(before), _parts(after)
    for name, (part, key) in _parts(words).items():
        if name in was and name in now and (old := was[name][0][key]) != (new := now[name][0][key]):
            lines = dict(zip(old.split("\n"), new.split("\n"), strict=False))
            part[key] = "\n".join(lines.get(line, line) for line in part[key].split("\n"))
            if words.get(_DRAFTED, {}).get(name) == _digest(old):
                words[_DRAFTED][name] = _digest(new)


def redrafted_parts(old: Words, new: Words) -> set[str]:
    """Return the field names of a letter's texts that are generated differently in the `new` draft than in the `old`.

    They are compared by the hashes stored in `old`. A text without a stored hash is ignored.
    """
    drafted = old.get(_DRAFTED, {})
    return {name for name, (part, key) in _parts(new).items() if drafted.get(name) not in (None, _digest(part[key]))}


def _with_new_facts(typed: str, fresh: str, old: Words, new: Words) -> tuple[str, str]:
    """Swap the facts, such as dates, that changed between a letter's `old` and `new` draft in two of its texts.

    Return the user's edited text `typed` with the new values, and the regenerated text `fresh` with the old ones. The
    hash of the second shows whether only those values have changed. A fact is swapped only if it occurs equally often
    in both texts.
    """
    for one in changes(old.get(FACTS), [Fact(name, *pair) for name, pair in new.get(FACTS, {}).items()]):
        if one.before and one.after and typed.count(one.before) == fresh.count(one.after) > 0:
            typed, fresh = typed.replace(one.before, one.after), fresh.replace(one.after, one.before)
    return typed, fresh


def _parts(words: Words) -> dict[str, tuple[dict[str, Any], str]]:
    """Return where each editable text is stored in a letter's content `words`, as {form field name: (dict, key)}.

    The texts are the letter's head, such as its title and address, and the body of each section.
    """
    head = {name: (words, name) for name in _HEAD}
    return head | {f"text_{section['key']}": (section, "text") for section in words["sections"]}


def _was_edited(words: Words, name: str, text: str) -> bool:
    return words.get(_DRAFTED, {}).get(name) not in (None, _digest(text))


def _digest(text: str) -> str:
    """Return a short hash of the cleaned text. The editor cleans text on saving, which must not count as an edit."""
    return sha256(clean(text).encode()).hexdigest()[:16]


def _with_items(text: str, typed: str, drafted: list[str]) -> str:
    """Return a letter's regenerated `text`, keeping the user's line from `typed` for each item that did not change.

    An item is a line such as 「・場所　…」, matched by its caption. It did not change if its hash is in `drafted`, the
    hashes of the previously generated lines.
    """
    items = {line.partition("　")[0]: line for line in typed.split("\n")}
    lines = text.split("\n")
    return "\n".join(items.get(one.partition("　")[0], one) if _digest(one) in drafted else one for one in lines)


def _with_blanks(text: str, typed: str) -> str:
    """Return a letter's regenerated `text`, taking each line with blanks from the user's `typed` if filled in there."""
    if text == TO_FILL:
        return typed or text
    lines, unused = text.split("\n"), clean(typed).split("\n")
    for place, line in enumerate(lines):
        is_recognisable = TO_FILL in line and alphanumerics(line.replace(TO_FILL, ""))
        if is_recognisable and (found := next((one for one in unused if blanks.is_filling_of(one, clean(line))), "")):
            lines[place] = found
            unused.remove(found)
    return "\n".join(lines)
