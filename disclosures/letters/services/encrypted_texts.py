"""Encrypt and decrypt a letter's content (`words`), and log who reads it."""

import json

from disclosures.letters import redraft_merge, values
from disclosures.letters.drafting import Words
from disclosures.letters.naming import Telling, telling
from disclosures.models import Letter
from disclosures.requesters.services.people import note_look, note_visit, person_of
from nerima_core.common import municipality
from nerima_core.history.write_context import Actor


def open_letter(letter: Letter, *, purpose: str, actor: Actor) -> Words:
    """Return a letter's decrypted content, and log who read it for which `purpose`. Raises CaseKeyErased."""
    words = decrypt_letter(letter)
    note_look(letter.case, purpose=f"{letter.get_kind_display()}の{purpose}", actor=actor)
    return words


def check_letter(letter: Letter, *, purpose: str, actor: Actor, is_step: bool = False) -> tuple[Words, list[Telling]]:
    """Log the access, and return a letter's decrypted content and the passages that would identify the requester.

    Passages are only searched for in a letter to a third party. With `is_step`, for a form that is loaded repeatedly, a
    recent access by the same user for the same purpose is not logged again. Raises CaseKeyErased.
    """
    (note_visit if is_step else note_look)(letter.case, purpose=f"{letter.get_kind_display()}の{purpose}", actor=actor)
    words = decrypt_letter(letter)
    person = person_of(letter.case)
    return words, telling(texts_of(words), person) if letter.is_to_third_party else []


def decrypt_letter(letter: Letter) -> Words:
    """Return a letter's decrypted content without logging; the caller logs the access. Raises CaseKeyErased."""
    words: Words = json.loads(letter.opened("words"))
    return words


def encrypt_letter(letter: Letter, words: Words) -> None:
    values.sync_with_text(words, letter.paper_day)
    letter.seal(words=json.dumps(words, ensure_ascii=False))


def texts_of(words: Words) -> list[tuple[str, str]]:
    """Return (heading, text) for a letter's opening paragraph, its sections, and its title if entered by hand.

    The addressee's fields are left out, and the office's address is removed from the sections.
    """
    ours = municipality.current().address  # the requester may live in the same street as the office
    title = [("標題", words["title"])] if redraft_merge.has_own_title(words) else []
    sections = [(one["heading"], one["text"].replace(ours, "")) for one in words["sections"]]
    return [*title, ("前文", words["lead"]), *sections]
