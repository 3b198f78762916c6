"""通知書等の下書き: the words of a letter, as the layout of its kind has them and the facts fill them.

A line of a layout with a place {…} for which there is no fact is left out; a section that must say something and has
nothing to say is marked to be filled in. The words are whole: a letter prints from them alone, whatever becomes of the
layout.
"""

import re
from collections.abc import Mapping
from datetime import date
from typing import Any

from disclosures.letters.facts import Facts, facts_of
from disclosures.models import Letter, LetterKind, OutcomeKind
from printing.errors import NoLayout
from printing.models import SheetLayout
from printing.prose.filling import TO_FILL

FAMILY = "letter-"
SHARED = "letter-texts"
Words = dict[str, Any]
_PLACE = re.compile(r"\{(\w+)\}")


def code_of(letter: Letter) -> str:
    """The layout of a letter: that of its kind, of a decision that of the outcome."""
    if letter.kind != LetterKind.DECISION:
        return f"{FAMILY}{letter.kind}"
    return f"{FAMILY}{letter.kind}-{OutcomeKind.ACCEPTED if _is_partly_accepted(letter) else letter.outcome.kind}"


def _is_partly_accepted(letter: Letter) -> bool:
    """一部訂正 and 一部利用停止 use the layout of the full decision, which names the act."""
    return letter.kind == LetterKind.DECISION and letter.outcome.kind == OutcomeKind.PARTLY_ACCEPTED


def draft(letter: Letter, person: Mapping[str, str]) -> Words:
    """The words of a letter; `person`: PERSON of whoever asks. Raises NoLayout.

    form_label, title, seal, to_postcode, to_address, to_name, issuer, lead, and `sections` [{key, heading, text,
    columns (of a table), is_numbered, is_required}].
    """
    day = letter.case.received_on
    layout = _layout(code_of(letter), day)
    wording = layout.wording
    facts = facts_of(letter, person) | wording.get("by_kind", {}).get(letter.case.kind, {})
    if _is_partly_accepted(letter):
        facts["act"] = f"一部{facts['act']}"
    facts |= {name: fill(text, facts) for name, text in _layout(SHARED, day).wording["texts"].items()}
    facts["contact"] = _with_address(facts.get("contact", ""), facts)
    return {
        "form_label": layout.form_label,
        "title": fill(layout.title, facts),
        "seal": wording["seal"],
        **_addressee(letter, wording["to"], facts),
        "issuer": facts["signature"],
        "lead": fill(wording["lead"], facts) or TO_FILL,
        "sections": [_section(spec, facts) for spec in wording["sections"]],
    }


def fill(phrase: str, facts: Mapping[str, str]) -> str:
    """`phrase` with its places filled, without the lines for which a fact is missing. KeyError: no such place."""
    lines = [line for line in phrase.split("\n") if all(facts[name] for name in _PLACE.findall(line))]
    return "\n".join(_PLACE.sub(lambda place: facts[place[1]], line) for line in lines)


def _with_address(contact: str, facts: Facts) -> str:
    """The municipality's address and telephone follow the office, unless the layout has placed them itself."""
    lines = [("", facts["ward_address"]), ("電話　", facts["ward_telephone"])]
    return "\n".join(filter(None, [contact, *(label + text for label, text in lines if text not in contact)]))


def _section(spec: Mapping[str, Any], facts: Facts) -> dict[str, Any]:
    is_required = spec.get("required", False)
    return {
        "key": spec["key"],
        "heading": fill(spec["heading"], facts),
        "text": fill(spec["text"], facts) or (TO_FILL if is_required else ""),
        "columns": spec.get("columns", []),
        "is_numbered": spec.get("number", True),
        "is_required": is_required,
    }


def _addressee(letter: Letter, to: str, facts: Facts) -> dict[str, str]:
    """Who gets the letter: the third party, the 審査会 (by its name alone), else whoever asks."""
    if letter.kind == LetterKind.CONSULTATION:
        return {"to_postcode": "", "to_address": "", "to_name": fill(to, facts)}
    if (party := letter.third_party) is not None:
        party.case = letter.case
        facts = facts | {"name": party.opened("name"), "postcode": "", "address": party.opened("address")}
    return {"to_postcode": facts["postcode"], "to_address": facts["address"], "to_name": fill(to, facts)}


def _layout(code: str, day: date) -> SheetLayout:
    """That of the regime under which the request was made. Raises NoLayout."""
    layout: SheetLayout | None = SheetLayout.objects.as_of(day).filter(code=code).first()
    if layout is None:
        raise NoLayout("通知書等", day)
    return layout
