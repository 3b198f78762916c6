"""The encrypted words of a letter, and the logged look at them."""

import json

from disclosures.letters import redraft_merge, values
from disclosures.letters.drafting import Words
from disclosures.letters.naming import Telling, telling
from disclosures.models import Letter
from disclosures.requesters.services.people import note_look, note_visit, person_of
from nerima_core.common import municipality
from nerima_core.history.write_context import Actor


def open_letter(letter: Letter, *, purpose: str, actor: Actor) -> Words:
    """通知書等の閲覧: its words; who read them and for what (印刷, 編集) is written down. Raises CaseKeyErased."""
    words = decrypt_letter(letter)
    note_look(letter.case, purpose=f"{letter.get_kind_display()}の{purpose}", actor=actor)
    return words


def check_letter(letter: Letter, *, purpose: str, actor: Actor, is_step: bool = False) -> tuple[Words, list[Telling]]:
    """通知書等の確認: the same, with what of them tells a third party who asks. Raises CaseKeyErased.

    `is_step`: the desk shows it again with each load, so it is one look for a visit.
    """
    (note_visit if is_step else note_look)(letter.case, purpose=f"{letter.get_kind_display()}の{purpose}", actor=actor)
    words, person = decrypt_letter(letter), person_of(letter.case)
    return words, telling(texts_of(words), person) if letter.is_to_third_party else []


def decrypt_letter(letter: Letter) -> Words:
    """The words of a letter whose reader has been written down. Raises CaseKeyErased."""
    words: Words = json.loads(letter.opened("words"))
    return words


def seal_words(letter: Letter, words: Words) -> None:
    values.follow_text(words, letter.paper_day)
    letter.seal(words=json.dumps(words, ensure_ascii=False))


def texts_of(words: Words) -> list[tuple[str, str]]:
    """What whoever gets the letter learns from it, by its headings; who they are they know."""
    ours = municipality.current().address  # the requester may live in the same street as the office
    title = [("標題", words["title"])] if redraft_merge.has_own_title(words) else []
    sections = [(one["heading"], one["text"].replace(ours, "")) for one in words["sections"]]
    return [*title, ("前文", words["lead"]), *sections]
