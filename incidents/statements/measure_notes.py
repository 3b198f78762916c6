"""The bracketed note after a preventive measure in a document: who carries it out, by when, and whether it is done."""

import re

from incidents.models import ActorKind, Measure
from incidents.statements.facts import Facts
from nerima_core.common.wareki import format_date

DONE = "（実施済み）"  # the past tense would misstate an ongoing practice
NOTE = re.compile("（(実施者：.*|実施済み)）$")  # the format in a letter or press release from 1.0.0
_STATE = re.compile("（(実施済み|期限：[^）]*)）|、(実施済み|期限：[^）]*)(?=）)")


def measure_note(facts: Facts, measure: Measure) -> str:
    """Return the bracketed note for a measure, with who carries it out and its deadline or completion, or "".

    The party is omitted if the incident is the ward's own, because readers then assume the ward.
    """
    parts = []
    if measure.by_whom and facts.incident.actor != ActorKind.WARD:
        parts.append(f"実施者：{measure.by_whom}")
    if measure.done_on and measure.done_on <= facts.day:
        parts.append("実施済み")
    elif measure.due_on:
        parts.append(f"期限：{format_date(measure.due_on)}")
    return f"（{'、'.join(parts)}）" if parts else ""


def says_the_same(drafted: str, now: str) -> bool:
    """Return whether two generated texts of a section of an incident document are equivalent.

    They must be equal, except for the notes on preventive measures that have been completed since.
    """
    before = drafted.split("\n")
    after = now.split("\n")
    return len(before) == len(after) and all(map(_is_same_line, before, after, strict=False))


def _is_same_line(before: str, after: str) -> bool:
    is_done_since = after.endswith("実施済み）") and _STATE.sub("", before) == _STATE.sub("", after)
    return before == after or is_done_since
