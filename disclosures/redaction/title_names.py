"""Finds likely names in the titles of a request's documents, which its letters print."""

from disclosures.models import DisclosureRequest
from disclosures.redaction.marks import own_words
from nerima_core.files.likely_names import find_names
from nerima_core.files.redaction_engine.characters import folded


def likely_names_in_title(case: DisclosureRequest, title: str, besides: list[str]) -> list[str]:
    """Return the likely names in a document title that the requester does not already know.

    Names that contain a word in `besides`, which is already reported, are omitted.
    """
    names = [name for name in find_names(title) if not any(folded(other) in folded(name) for other in besides)]
    if not names:
        return []
    known = {folded(name) for name in find_names(case.opened("subject"))}
    own = [folded(word) for word in own_words(case)]
    return [name for name in names if folded(name) not in known and not any(word in folded(name) for word in own)]
