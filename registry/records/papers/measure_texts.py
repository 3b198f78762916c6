"""Copies the sheets' protective measures into a new paper (資料), each under the party that takes it:
ward or partner.
"""

from collections.abc import Mapping, Sequence

from registry.records.interview.question_definitions import measures_of, questions, questions_of
from registry.records.models import RecordVersion, Side
from registry.records.papers.layouts import EMPTY_ITEM, Wording, measure_side, sections_of

_UNKNOWN = ""  # for a line that a clerk wrote or reworded, whose party is unknown


def measure_texts(wording: Wording, texts: Mapping[str, str], records: Sequence[RecordVersion]) -> dict[str, str]:
    """Return the texts of the paper's sections on protective measures, by section key, with the records' measures
    added.
    """
    known_sides = _sides_of_sentences(records)
    waiting = {line: known_sides.get(line, _UNKNOWN) for line in measures_of(records)}
    sections = sections_of(wording, "measures")
    has_contract = not any("no_contract" in questions()["terms"].answer(record) for record in records)
    filled = {}
    for section in sections:
        first_lines = texts[section["key"]].splitlines()
        lines = _fill_items(section, first_lines, waiting, has_contract)
        rest = list(waiting)
        if section is not sections[-1]:
            rest = _take(waiting, measure_side(section, ""))
        items = [f"・{line}" for line in rest]
        if any(map(_is_heading, first_lines)):
            lines = items + lines  # placed below a heading, they would be attributed to that party
        else:
            lines += items
        filled[section["key"]] = "\n".join(lines)
    return filled


def _sides_of_sentences(records: Sequence[RecordVersion]) -> dict[str, str]:
    sides: dict[str, str] = {}
    for record in records:
        for question in questions_of(record):
            sides |= dict.fromkeys(question.sentences(list(question.choices)), Side.WARD)
            sides |= dict.fromkeys(question.sentences(question.by_partner), Side.PARTNER)
            answer = question.answer(record)
            own_lines = [question.own_words(answer), question.other_line(answer)]
            if not question.by_partner:
                sides |= dict.fromkeys(own_lines, Side.WARD)
            elif set(question.by_partner) == set(question.choices):
                sides |= dict.fromkeys(own_lines, Side.PARTNER)
    return sides


def _fill_items(section: Wording, lines: Sequence[str], waiting: dict[str, str], has_contract: bool) -> list[str]:
    """Return a paper section's `lines` with each empty list item replaced by numbered data protection measures.

    `waiting` has the measures of each party, the municipality and its contract partner, and those used are removed from
    it. The heading above an item says whose it is. If that party has none, the empty item stays for the clerk. Without
    a contract, the other text under the partner's heading is dropped.
    """
    filled = []
    side = _UNKNOWN
    for line in lines:
        if _is_heading(line):
            side = measure_side(section, line)
            filled.append(line)
        elif EMPTY_ITEM.fullmatch(line):
            measures = _take(waiting, side or measure_side(section, ""))
            filled += [f"({number}) {measure}" for number, measure in enumerate(measures, start=1)] or [line]
        elif has_contract or side != Side.PARTNER:  # the partner's opening sentence cites the contract
            filled.append(line)
    return filled


def _is_heading(line: str) -> bool:
    return line.startswith(("【", "＜", "〔"))


def _take(waiting: dict[str, str], side: str) -> list[str]:
    taken = [line for line in waiting if waiting[line] == side]
    for line in taken:
        del waiting[line]
    return taken
