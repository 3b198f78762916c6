"""通知書等の下書き: the words of a letter, as the layout of its kind has them and the facts fill them.

A line of a layout with a place {…} for which there is no fact is left out; a section that must say something and has
nothing to say is marked to be filled in. The words are whole: a letter prints from them alone, whatever becomes of the
layout.
"""

import re
from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from django.utils import timezone

from disclosures.appeals import letter_facts
from disclosures.cases import prefetches
from disclosures.cases.responsible_organs import ResponsibleOrgans, is_outside_the_act
from disclosures.deadlines.renewals import renewal_line
from disclosures.decisions.outcomes import SHOWING
from disclosures.decisions.purposes import named_purposes
from disclosures.decisions.services.documents import parts_of
from disclosures.kinds import ACT_BEGINS
from disclosures.letters import guidance, objection_period, revisions, values
from disclosures.letters.date_extraction import ANNOUNCING
from disclosures.letters.decision_texts import hides_titles
from disclosures.letters.defaults import earlier_purpose
from disclosures.letters.facts import Facts, facts_of, senders
from disclosures.letters.placeholders import PLACES
from disclosures.models import Letter, LetterKind, OutcomeKind, Ruling
from disclosures.redaction.page_references import pages_to_cite
from nerima_core.common.postcodes import without_postal_mark
from nerima_core.common.regime import Regime
from nerima_core.printing.catalog import Layout
from nerima_core.printing.errors import BrokenLayout, NoLayout
from nerima_core.printing.letterhead import SEAL
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.prose.placeholders import TO_FILL
from nerima_core.printing.sheets import layout_on

FAMILY = "letter-"
SHARED = "letter-texts"
OWN = "letter-own-"
RECIPIENT = "letter-recipient"
APPEAL, CONTACT = "appeal", "contact"
COUNTED_FROM = "counted_from"
Words = dict[str, Any]

# A citation of the Act or its 施行令, however the layouts, grounds and policies spell it.
ACT_CITATION = re.compile(
    r"(?:個人情報の保護に関する法律(?:施行令)?(?:（以下「法」という。）)?|同法|(?<![一-龥])[法令])(?=第\d)"
    r"(?:第\d+[条項号](?:の\d+)?|ただし書|[イロハニホヘト](?![ァ-ー])|において準用する同条)+"
)
_PLACE = re.compile(r"\{(\w+)\}")
# An assembly is a body of members; which person stands for it in court, its signer must say.
_REPRESENTATIVE = re.compile(r"(?<=を代表する者は、)[^。]+(?=です。)")
_ASSEMBLY_RULE = f"議会の条例{TO_FILL}"
# These rest on no article of either regime, so they have today's layout for every request.
_OF_ANY_REGIME = (
    LetterKind.RULING, LetterKind.CHANGE_TOLD, LetterKind.OWN, LetterKind.STAY, LetterKind.STAY_ENDED,
    LetterKind.CONSULTATION_DROPPED,
)  # fmt: skip
_TO_BODIES = (LetterKind.CONSULTATION, LetterKind.CONSULTATION_DROPPED, LetterKind.TRANSFER)
SHARED_TEXTS = {
    "appeal": "共通の文（教示）",
    "execution": "共通の文（開示の実施）",
    "application": "共通の文（開示の実施の申出）",
    "contact": "共通の文（問合せ先）",
}


def code_of(letter: Letter) -> str:
    """The layout of a letter: that of its kind, of a decision that of the outcome."""
    if letter.layout_code:
        return str(letter.layout_code)
    if letter.kind != LetterKind.DECISION:
        return f"{FAMILY}{letter.kind}"
    if letter.outcome.kind == OutcomeKind.REVOKED:  # of which disclosures.letters.revisions keeps the frame
        return decision_code(OutcomeKind.ABSENT)
    return decision_code(OutcomeKind.ACCEPTED if _is_partly_accepted(letter) else letter.outcome.kind)


def decision_code(result: str) -> str:
    """The layout of a decision with this result."""
    return f"{FAMILY}{LetterKind.DECISION}-{result}"


def tells_disclosure(letter: Letter) -> bool:
    """Whether it is the notice of a decision that shows something."""
    return letter.kind == LetterKind.DECISION and code_of(letter) in map(decision_code, SHOWING)


def choose_code(letter: Letter) -> str:
    """As `code_of`, for a new letter: of two holders in a 部分開示, one may withhold nothing."""
    if letter.kind == LetterKind.DECISION and not letter.follows_ruling and letter.outcome.kind == OutcomeKind.PARTIAL:
        holders = ResponsibleOrgans(letter.case)
        own = holders.documents_held(letter.outcome, letter.organ)
        if parts_of(letter.case, holders.documents(letter.outcome)) and not parts_of(letter.case, own):
            return decision_code(OutcomeKind.FULL)
    return code_of(letter)


def layout_day(letter: Letter) -> date:
    """The day whose layout a letter has: its own, but never a day under another regime than its request's."""
    if not letter.layout_code:  # drafted when layouts went by the day of the request
        return letter.case.received_on
    if letter.case.regime == Regime.ACT or letter.kind in _OF_ANY_REGIME:
        return letter.paper_day
    return min(letter.paper_day, ACT_BEGINS - timedelta(days=1))


def layout_of(letter: Letter) -> SheetLayout:
    """Raises NoLayout."""
    return _layout_for(letter, code_of(letter))


def _is_partly_accepted(letter: Letter) -> bool:
    """一部訂正 and 一部利用停止 use the layout of the full decision, which names the act."""
    if letter.follows_ruling:
        is_accepted = letter.layout_code == decision_code(OutcomeKind.ACCEPTED)
        return is_accepted and Ruling.PARTLY_UPHELD in (letter.appeal.ruling, letter.appeal.draft_ruling)
    return letter.kind == LetterKind.DECISION and letter.outcome.kind == OutcomeKind.PARTLY_ACCEPTED


def draft(letter: Letter, person: Mapping[str, str], layout: Layout | None = None) -> Words:
    """The words of a letter; `person`: PERSON of whoever asks. Raises NoLayout, BrokenLayout.

    form_label, title, seal, to_postcode, to_address, to_name, issuer, lead, and `sections` [{key, heading, text,
    columns (of a table), is_numbered, is_required}]. A paper dated under the Act has the letterhead and `receipt` too.
    Its days, hours and amounts are stored beside them (disclosures.letters.values).
    """
    layout = layout or layout_of(letter).as_mapping()
    shared = _layout_for(letter, SHARED).wording["texts"]
    facts = facts_of(letter, person) | layout["wording"].get("by_kind", {}).get(letter.case.kind, {})
    facts["purpose"] = (earlier_purpose(letter) or named_purposes(letter)) if tells_disclosure(letter) else ""
    facts["documents"] = "" if hides_titles(letter) else facts["documents"]
    if _is_partly_accepted(letter):
        facts |= {"act": f"一部{facts['act']}", "partly": TO_FILL}
    facts["rebut_by"] = facts["rebut_by"] or letter_facts.usual_reply_day(letter, letter.paper_day)
    marks = values.marks_for(facts) | guidance.total_mark(facts)
    words = _compose(layout, shared, facts | marks, has_appeal=owes_advice(letter))
    letter_facts.prefill_ruling_sections(letter, words["sections"])
    if letter.follows_ruling:
        words["lead"] = f"{facts['ruled_on']}にした裁決に基づき、{words['lead']}"
        letter_facts.add_changes(letter, words["sections"])
    revisions.cite_earlier_decision(letter, words)
    words["lead"] += renewal_line(letter)
    if pages := pages_to_cite(letter):
        words["marks"] = pages
    if tells_disclosure(letter) and (first := objection_period.first_day(letter)):
        for section in words["sections"]:
            if section["key"] == objection_period.EXECUTION:
                section["text"] += f"\n{objection_period.earliest_day_sentence(first)}"
    if not has_address(letter):
        words |= {"to_postcode": "", "to_address": ""}
    if is_outside_the_act(letter.case, letter.organ):
        _cite_the_assembly(words, shared.get("assembly_rule") or _ASSEMBLY_RULE)
    if letter.paper_day >= ACT_BEGINS:
        label = "" if "仮" in words["form_label"] else words["form_label"]
        words |= {"receipt": facts["receipt"], "form_label": label}
    guidance.set_aside(words, facts)
    values.store_marked(words, facts, _owed_values(letter), letter.paper_day)
    return words


def _owed_values(letter: Letter) -> tuple[str, ...]:
    """Later steps need these, so they can be entered even where the layout has no blank for them."""
    if tells_disclosure(letter) and letter.case.regime == Regime.ACT:
        return ("first_day", "last_day", "postage")
    if letter.kind in ANNOUNCING:
        return ("execute_on",)
    return ("rebut_by",) if letter.kind == LetterKind.DEFENCE else ()


def has_address(letter: Letter) -> bool:
    """A letter to another body goes by its name alone."""
    return letter.kind not in _TO_BODIES and letter.layout_code != RECIPIENT


def places_of(letter: Letter) -> dict[str, set[str]]:
    """The placeholders of its layout, by the key of their section; those of the head under ""."""
    layout, shared = layout_of(letter), _layout_for(letter, SHARED).wording["texts"]
    texts = {one["key"]: one["heading"] + one["text"] for one in layout.wording["sections"]}
    texts[""] = layout.title + layout.wording["to"] + layout.wording["lead"]
    expanded = {key: _PLACE.sub(lambda place: shared.get(place[1], place[0]), text) for key, text in texts.items()}
    return {key: set(_PLACE.findall(text)) for key, text in expanded.items()}


def offer_wording(letter: Letter) -> str:
    """What the shared texts say under 開示の実施, unfilled."""
    return str(_layout_for(letter, SHARED).wording["texts"].get(objection_period.EXECUTION, ""))


def counted_from(letter: Letter, words: Words) -> date:
    """The day from which its periods run: its own date, unless it repeats or corrects an earlier notice."""
    return date.fromisoformat(words[COUNTED_FROM]) if COUNTED_FROM in words else letter.paper_day


def sample(layout: Layout) -> Words:
    """The words of a layout's preview; of the shared texts, each under its name."""
    today, wording = timezone.localdate(), layout["wording"]
    facts = {name: place.sample for name, place in PLACES.items()} | senders(None, today)
    facts |= next(iter(wording.get("by_kind", {}).values()), {})
    if layout["code"] == SHARED:
        shared = wording["texts"]
        sections = [
            {"key": key, "heading": SHARED_TEXTS.get(key, "議会の根拠"), "text": f"{{{key}}}"} for key in shared
        ]
        layout = {**layout, "wording": wording | {"to": "{name}　様", "seal": SEAL, "lead": "　", "sections": sections}}
    else:
        shared = _layout(SHARED, today).wording["texts"]
    return _compose(layout, shared, facts) | {
        "receipt": facts["receipt"],
        "number": "○第○号",
        "day": facts["received_on"],
    }


def fill(phrase: str, facts: Mapping[str, str]) -> str:
    """`phrase` with its places filled, without the lines for which a fact is missing. KeyError: no such place."""
    lines = [line for line in phrase.split("\n") if all(facts[name] for name in _PLACE.findall(line))]
    return "\n".join(_PLACE.sub(lambda place: facts[place[1]], line) for line in lines)


def owes_advice(letter: Letter) -> bool | None:
    """Whether the letter tells of a 処分 or 裁決 and so owes a 教示; None where its layout says."""
    if letter.kind == LetterKind.DECISION:
        return bool(letter.outcome.kind != OutcomeKind.TRANSFERRED)
    return True if letter.kind in (LetterKind.THIRD_PARTY_TOLD, LetterKind.RULING) else None


def _compose(layout: Layout, shared: Mapping[str, str], facts: Facts, has_appeal: bool | None = None) -> Words:
    wording = layout["wording"]
    typed_postcode = facts["postcode"]
    facts = facts | {"postcode": without_postal_mark(typed_postcode)}  # a layout writes its own 〒
    try:
        facts = facts | {name: fill(text, facts) for name, text in shared.items()}
        facts[CONTACT] = _with_address(facts.get(CONTACT, ""), facts)
        return {
            "form_label": layout["form_label"],
            "title": fill(layout["title"], facts),
            "seal": wording["seal"],
            "to_postcode": typed_postcode,
            "to_address": facts["address"],
            "to_name": fill(wording["to"], facts) or TO_FILL,
            "issuer": facts["signature"],
            "lead": fill(wording["lead"], facts) or TO_FILL,
            "sections": [_section(spec, facts) for spec in _specs(wording["sections"], has_appeal)],
        }
    except KeyError as unknown:
        raise BrokenLayout(layout["title"], f"「{{{unknown.args[0]}}}」は使えない差込み項目です。") from None


def _specs(given: list[dict[str, Any]], has_appeal: bool | None) -> list[dict[str, Any]]:
    """The layout's sections; whatever the office has edited, a contact and an owed 教示 are there and required."""
    specs = {spec["key"]: spec for spec in given}
    owed = {APPEAL: "この決定に不服があるとき"} if has_appeal else {}
    if has_appeal is False:
        specs.pop(APPEAL, None)
    for key, heading in (owed | {CONTACT: "問合せ"}).items():
        default = {"key": key, "heading": heading, "text": f"{{{key}}}", "number": False}
        specs[key] = specs.get(key, default) | {"required": True}
    return list(specs.values())


def _cite_the_assembly(words: Words, rule: str) -> None:
    """Put the assembly's own rule wherever the Act is cited; what the requester wrote stays."""
    words["lead"] = ACT_CITATION.sub(lambda _: rule, words["lead"])
    for section in words["sections"]:
        if section["key"] not in ("subject", "disclosed_information", "claim", "grounds"):
            section["text"] = ACT_CITATION.sub(lambda _: rule, section["text"])
        if section["key"] == APPEAL:
            section["text"] = _REPRESENTATIVE.sub(TO_FILL, section["text"])


def _with_address(contact: str, facts: Facts) -> str:
    """The municipality's address and telephone follow the office, unless the layout has placed them itself."""
    lines = [("", facts["ward_address"]), ("電話　", facts["ward_telephone"])]
    return "\n".join(filter(None, [contact, *(label + text for label, text in lines if text not in contact)]))


def _section(spec: Mapping[str, Any], facts: Facts) -> dict[str, Any]:
    is_required = spec.get("required", False)
    if spec["key"] == "withheld" and facts["absent_part"] and not facts["withheld"]:  # all that is held is disclosed
        is_required = False
    return {
        "key": spec["key"],
        "heading": fill(spec["heading"], facts),
        "text": fill(spec["text"], facts) or (TO_FILL if is_required else ""),
        "columns": spec.get("columns", []),
        "is_numbered": spec.get("number", True),
        "is_required": is_required,
        **({"is_inline": True} if spec.get("inline") else {}),
    }


def _layout_for(letter: Letter, code: str) -> SheetLayout:
    day = layout_day(letter)
    return prefetches.cached_read(letter.case, (code, day), lambda: _layout(code, day))


def _layout(code: str, day: date) -> SheetLayout:
    if (layout := layout_on(code, day)) is None:
        raise NoLayout("通知書等", day)
    return layout
