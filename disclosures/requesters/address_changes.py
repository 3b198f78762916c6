"""Detect a change of addressee after a letter was sent, so that later mail such as copies goes to the new address."""

from disclosures.letters import drafting, redraft_merge
from disclosures.letters.drafting import Words
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.models import Letter
from disclosures.requesters.services.people import person_of

_PARTS = {"name": "to_name", "postcode": "to_postcode", "address": "to_address"}


def changed_addressee(letter: Letter, words: Words) -> Words:
    """Return the current name and address for a sent letter if either has changed since drafting; otherwise {}.

    A letter that has no postal address, such as one to another body, always gives {}.
    """
    if not letter.sent_on or not drafting.has_address(letter):
        return {}
    fresh = drafting.draft(letter, person_of(letter.case))
    is_same_place = all(_as_drafted(words, fact) == fresh[_PARTS[fact]] for fact in ("postcode", "address"))
    if is_same_place and _as_drafted(words, "name") in fresh["to_name"]:
        return {}
    return {part: fresh[part] for part in _PARTS.values()}


def has_moved_since(letter: Letter) -> bool:
    """Return whether the requester's address differs from the one for which the letter was drafted."""
    return _as_drafted(decrypt_letter(letter), "address") != person_of(letter.case)["address"]


def _as_drafted(words: Words, fact: str) -> str:
    """Return the addressee's name, postcode or address as recorded when the letter was drafted.

    A letter of an early release has no snapshot of its facts, so its printed text is used.
    """
    stored = words.get(redraft_merge.FACTS, {}).get(fact)
    return str(stored[1] if stored else words[_PARTS[fact]])
