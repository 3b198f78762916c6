"""Track amounts and dates that a user wrote as free text next to a letter's stored values.

They only cause a warning.
"""

import re
import unicodedata
from datetime import date

from disclosures.letters import values
from disclosures.letters.date_extraction import days_in
from disclosures.letters.named_blanks import NAMED, BlankKind
from nerima_core.common.wareki import format_date

ADDED = "added_figures"
_AMOUNT = re.compile(r"(?<![\d,])(\d[\d,]{0,12})\s*円")


def figures_in(words: values.Words, paper_day: date) -> set[str]:
    """Return the yen amounts and dates in a letter's text, normalized.

    Only the sections that print amounts or dates from the letter's data fields are searched.
    """
    keys = {NAMED[name].section for name in words.get(values.VALUES, {})}
    keys |= {line.part for line in values.lines_of(words)}
    text = "\n".join(section["text"] for section in words["sections"] if section["key"] in keys)
    amounts = _AMOUNT.findall(unicodedata.normalize("NFKC", text))
    found = {f"{int(amount.replace(',', '')):,}円" for amount in amounts}
    return found | {format_date(day) for day in days_in(text, paper_day)}


def note_added(words: values.Words, before: set[str], paper_day: date) -> None:
    """Add to `words[ADDED]` the amounts and dates that an edit introduced. `before` has those from before the edit."""
    added = figures_in(words, paper_day) - before - _stored(words)
    if added:
        words[ADDED] = sorted(added.union(words.get(ADDED, [])))


def unstored_figures(words: values.Words, paper_day: date) -> list[str]:
    """Return the amounts and dates that a user typed into a letter's text but that none of its data fields holds.

    Those that have since been removed from the text are left out.
    """
    if ADDED not in words:
        return []
    return sorted(figures_in(words, paper_day).intersection(words[ADDED]) - _stored(words))


def _stored(words: values.Words) -> set[str]:
    units = {BlankKind.DAY: "", BlankKind.YEN: "円"}
    names = [name for name, blank in NAMED.items() if blank.kind in units]
    return {values.formatted_value_in(words, name) + units[NAMED[name].kind] for name in names}
