"""Merges updated facts into generated text that a user may have edited."""

from difflib import SequenceMatcher

from incidents.models import Statement, StatementSection
from incidents.statements.completeness import states_a_fact
from incidents.statements.form_items import PUBLICATIONS, REPORT_TYPES, WITHDRAWN, last_reported
from nerima_core.printing.prose.placeholders import TO_FILL, has_blank

CONFLICT = f"{TO_FILL}つぎの変更を本文に反映して、この行を削除してください："
_DEPARTMENT_SECTION_KEYS = (
    "overview", "data_items", "cause", "secondary_damage", "person_response", "measures", "other", "finder", "media",
    "contractor", "events",
)  # fmt: skip


def carry_over_edits(report: Statement, sections: list[StatementSection]) -> list[StatementSection]:
    """Apply the office's edits of the previous report to a new report's sections, so that a removed name stays out.

    Only the sections that print the department's own words (`_DEPARTMENT_SECTION_KEYS`) are affected, and only if their
    generated text in that report stated a fact.
    """
    earlier = {row.key: row for row in last_reported(report) if row.key in _DEPARTMENT_SECTION_KEYS}
    for section in sections:
        last = earlier.get(section.key)
        if last and last.text != last.drafted and states_a_fact(last.drafted) and section.text != WITHDRAWN:
            section.text = refreshed_text(last, section.text)
    return sections


def refreshed_text(section: StatementSection, now: str) -> str:
    """Return the section's text, updated with the newly generated text `now`.

    A placeholder such as 「なし」 (none) or 「不明」 (unknown), a preset choice, and the text of a section marked as
    still unknown are replaced entirely. Other edits are merged.
    """
    is_chosen = any(section.text in texts for texts in (PUBLICATIONS, *REPORT_TYPES.values()))
    is_stopgap = is_chosen or section.follow_up_on or not (states_a_fact(section.text) or has_blank(section.text))
    return now if is_stopgap else merge_text(section.drafted, section.text, now)


def merge_text(drafted: str, typed: str, now: str) -> str:
    """Apply the line changes between the generated texts `drafted` and `now` to the user's text `typed`.

    If the user has rewritten a changed line, their text is kept and a conflict marker is appended, which blocks
    issuing.
    """
    if typed in (drafted, now) or not typed.strip():
        return now
    old, new, left = drafted.splitlines(), now.splitlines(), []
    lines = typed.splitlines()
    for tag, start, end, new_start, new_end in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        before, after = old[start:end], new[new_start:new_end]
        at = _place(lines, before or old[max(start - 1, 0) : start])
        if tag == "equal" or (_place(lines, after) is not None and (at is None or not before)):
            continue
        if not before:
            at = len(lines) if at is None and start else 0 if at is None else at + 1
        if at is None:
            left.append(f"{CONFLICT}「{'／'.join(before)}」→「{'／'.join(after) or '削除'}」")
        else:
            lines[at : at + len(before)] = after
    return "\n".join([*lines, *left])


def _place(lines: list[str], run: list[str]) -> int | None:
    return next((at for at in range(len(lines)) if run and lines[at : at + len(run)] == run), None)
