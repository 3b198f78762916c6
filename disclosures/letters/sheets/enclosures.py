"""The reply form enclosed with a letter: a requester's application (申出書) or a third party's opinion (意見書)."""

from disclosures.cases.responsible_organs import is_outside_the_act
from disclosures.cases.sheets.request_form import APPLICATION, OPINION, blank_form
from disclosures.decisions.outcomes import SHOWING
from disclosures.letters.drafting import CONTACT, Words, counted_from, tells_disclosure
from disclosures.letters.facts import apply_by
from disclosures.letters.values import formatted_value_in
from disclosures.models import Letter, LetterKind, OutcomeKind
from nerima_core.common.regime import Regime
from nerima_core.common.wareki import format_date
from nerima_core.organization.municipality import organ_name
from nerima_core.printing.prose.paste_cleanup import BAR


def enclosure_of(letter: Letter) -> str:
    """Return the code of the reply form to enclose with the letter, or "" for none.

    The forms cite the Act, so letters of the assembly (議会) have none.
    """
    if letter.case.regime != Regime.ACT or is_outside_the_act(letter.case, letter.organ):
        return ""
    if letter.kind == LetterKind.THIRD_PARTY:
        return OPINION
    if letter.follows_ruling:
        return APPLICATION if tells_disclosure(letter) else ""
    if letter.kind != LetterKind.DECISION or letter.outcome is None:
        return ""
    return APPLICATION if OutcomeKind(letter.outcome.kind) in SHOWING and not letter.outcome.is_as_wished else ""


def enclosure_html(letter: Letter, words: Words) -> str:
    """Render the letter's enclosed reply form as HTML, prefilled with details from the letter. Raises NoLayout."""
    kind = enclosure_of(letter)
    texts = {section["key"]: section["text"] for section in words["sections"]}
    rows = [line.split(BAR) for line in texts.get("documents", "").splitlines()]
    given = {
        "organ": organ_name(letter.organ),
        "notice": f"{format_date(letter.paper_day)}付け　{letter.number}",
        "information": texts.get("information") or "\n".join(cells[min(1, len(cells) - 1)] for cells in rows),
        "reply_by": formatted_value_in(words, "answer_by") or texts.get("answer_by", "")
        if kind == OPINION
        else apply_by(letter.case, counted_from(letter, words)),
        "reply_to": texts.get(CONTACT, ""),
        "number": letter.case.number,
    }
    return blank_form(kind, letter.paper_day, given)
