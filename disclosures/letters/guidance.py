"""The section that tells a requester whose wish is granted what to do next (この後の手続).

It adds up values of 開示の実施, so it is not edited: it is printed from the stored values each time.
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
    """Return the wished method if the notice grants it, which a decision after a ruling does not."""
    is_granted = letter.outcome and letter.outcome.is_as_wished and not letter.appeal_id
    return letter.case.wished_method if is_granted else ""


def guidance_facts(letter: Letter, copy_cost: int | None) -> dict[str, str]:
    """`copy_cost` is that of the granted method, or None where it cannot be computed."""
    method = granted_method(letter)
    if method in AT_THE_COUNTER:
        wished_on = letter.case.wished_on
        visit = {"visit_on": format_date(wished_on)} if wished_on else {"visit_place": "窓口"}
        return visit | {"at_office": ""}  # what to bring is said here, and not again with the 申出
    facts = {}
    if method == Method.SENDING and copy_cost is None:
        facts["post_unpriced"] = str(Method.SENDING.label)
    elif method == Method.SENDING:
        facts["post_cost"] = f"{copy_cost:,}"
    return facts


def total_mark(facts: Mapping[str, str]) -> dict[str, str]:
    return {TOTAL: f"{values.MARK}{TOTAL}{values.MARK}" if facts["post_cost"] else ""}


def set_aside(words: values.Words, facts: Mapping[str, str]) -> None:
    """Take the section out of those that a writer edits, and store its lines split at their values."""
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
    """Return the sections as they print."""
    sections = list(words["sections"])
    if GUIDANCE in words:
        spelled = _spelled(words)
        lines = [
            "".join(spelled[piece] if place % 2 else piece for place, piece in enumerate(line))
            for line in _complete_lines(words)
        ]
        sections.insert(words[GUIDANCE]["place"], words[GUIDANCE]["section"] | {"text": "\n".join(lines)})
    return sections


def printed_total(words: Mapping[str, Any]) -> int | None:
    """Return the sum that the letter asks for before the copies are posted, if it prints one."""
    is_printed = GUIDANCE in words and any(TOTAL in line[1::2] for line in _complete_lines(words))
    return _total(words) if is_printed else None


def _complete_lines(words: Mapping[str, Any]) -> list[list[str]]:
    spelled = _spelled(words)
    return [line for line in words[GUIDANCE]["lines"] if all(spelled[name] for name in line[1::2])]


def _spelled(words: Mapping[str, Any]) -> dict[str, str]:
    total = _total(words)
    return {name: values.spelled_in(words, name) for name in NAMED} | {TOTAL: f"{total:,}" if total else ""}


def _total(words: Mapping[str, Any]) -> int | None:
    copy_cost: int | None = words[GUIDANCE]["copy_cost"]
    postage = words.get(values.VALUES, {}).get("postage")
    return None if copy_cost is None or postage is None else copy_cost + int(postage)
