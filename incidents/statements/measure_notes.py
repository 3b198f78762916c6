"""The brackets that follow a measure in a paper: who takes it, by when, and whether it is done."""

import re

from incidents.statements.facts import Facts
from nerima_core.common.wareki import format_date

DONE = "（実施済み）"  # the past tense would misstate a practice that goes on
NOTE = re.compile("（(実施者：.*|実施済み)）$")  # as a letter or a release of 1.0.0 has it
_STATE = re.compile("（(実施済み|期限：[^）]*)）|、(実施済み|期限：[^）]*)(?=）)")


def measure_note(facts: Facts, text: str) -> str:
    parts = []
    if maker := facts.measure_makers.get(text):
        parts.append(f"実施者：{maker}")
    if text in facts.done_measures:
        parts.append("実施済み")
    elif due_on := facts.measure_days.get(text):
        parts.append(f"期限：{format_date(due_on)}")
    return f"（{'、'.join(parts)}）" if parts else ""


def says_the_same(drafted: str, now: str) -> bool:
    """Whether two drafts of a section tell the same. A promise that has been kept since is still true."""
    before = drafted.split("\n")
    after = now.split("\n")
    return len(before) == len(after) and all(map(_is_same_line, before, after))


def _is_same_line(before: str, after: str) -> bool:
    is_done_since = after.endswith("実施済み）") and _STATE.sub("", before) == _STATE.sub("", after)
    return before == after or is_done_since
