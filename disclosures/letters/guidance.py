"""The "next steps" section (この後の手続) of a notice that grants the requester's preferred method of disclosure.

The section adds up values from the disclosure section (開示の実施), so it cannot be edited. It is rendered from the
stored values each time.
"""

import re
from collections.abc import Mapping
from typing import Any

from disclosures.letters import values
from disclosures.letters.named_blanks import NAMED
from disclosures.models import AT_THE_COUNTER, Letter, Method
from nerima_core.common.wareki import format_date

GUIDANCE = "guidance"
TOTAL = "total"
PLACES = ("post_cost", "post_unpriced", "visit_place", "visit_on", TOTAL)
_MARKED = re.compile(f"{values.MARK}({'|'.join([*NAMED, TOTAL])}){values.MARK}")


def granted_method(letter: Letter) -> str:
    """Return the requester's preferred disclosure method if the notice grants it, otherwise "".

    A decision made after a ruling never grants it.
    """
    is_granted = letter.outcome and letter.outcome.is_as_wished and not letter.appeal_id
    return letter.case.wished_method if is_granted else ""


def guidance_facts(letter: Letter, copy_cost: int | None) -> dict[str, str]:
    """Return the placeholder values for the letter's "next steps" section (この後の手続).

    `copy_cost` is the cost in yen for the granted method, or None if it cannot be computed.
    """
    method = granted_method(letter)
    if method in AT_THE_COUNTER:
        wished_on = letter.case.wished_on
        visit = {"visit_on": format_date(wished_on)} if wished_on else {"visit_place": "窓口"}
        return visit | {"at_office": ""}  # this section says what to bring, so the 申出 section need not repeat it
    facts = {}
    if method == Method.SENDING and copy_cost is None:
        facts["post_unpriced"] = str(Method.SENDING.label)
    elif method == Method.SENDING:
        facts["post_cost"] = f"{copy_cost:,}"
    return facts


def total_mark(facts: Mapping[str, str]) -> dict[str, str]:
    return {TOTAL: f"{values.MARK}{TOTAL}{values.MARK}" if facts["post_cost"] else ""}


def set_aside(words: values.Words, facts: Mapping[str, str]) -> None:
    """Move the "next steps" section out of the editable sections into `words[GUIDANCE]`, split at its placeholders."""
    for place, section in enumerate(words["sections"]):
        if section["key"] == GUIDANCE:
            words[GUIDANCE] = {
                "section": words["sections"].pop(place) | {"text": ""},
                "place": place,
                "lines": [_MARKED.split(line) for line in section["text"].splitlines()],
                "copy_cost": int(facts["post_cost"].replace(",", "")) if facts["post_cost"] else None,
            }
            return


def with_guidance(words: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the letter's sections for printing, with the "next steps" section rendered and put back in its place."""
    sections = list(words["sections"])
    if GUIDANCE in words:
        spelled = _formatted_values(words)
        lines = [
            "".join(spelled[piece] if place % 2 else piece for place, piece in enumerate(line))
            for line in _complete_lines(words)
        ]
        sections.insert(words[GUIDANCE]["place"], words[GUIDANCE]["section"] | {"text": "\n".join(lines)})
    return sections


def printed_total(words: Mapping[str, Any]) -> int | None:
    """Return the total in yen that the letter says must be paid before copies are posted, or None if it prints none."""
    is_printed = GUIDANCE in words and any(TOTAL in line[1::2] for line in _complete_lines(words))
    return _total(words) if is_printed else None


def _complete_lines(words: Mapping[str, Any]) -> list[list[str]]:
    spelled = _formatted_values(words)
    return [line for line in words[GUIDANCE]["lines"] if all(spelled[name] for name in line[1::2])]


def _formatted_values(words: Mapping[str, Any]) -> dict[str, str]:
    total = _total(words)
    return {name: values.formatted_value_in(words, name) for name in NAMED} | {TOTAL: f"{total:,}" if total else ""}


def _total(words: Mapping[str, Any]) -> int | None:
    copy_cost: int | None = words[GUIDANCE]["copy_cost"]
    postage = words.get(values.VALUES, {}).get("postage")
    return None if copy_cost is None or postage is None else copy_cost + int(postage)
