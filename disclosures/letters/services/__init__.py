"""通知書等: drafted from what is registered, edited, issued or dropped; what was issued never changes again.

The words stand sealed with the request's key. So does the PDF of an issued letter, which is kept as it went out;
whoever opens one is written down, since it bears name and address.
"""

from disclosures.letters.services.deliveries import follow_return, follow_sending
from disclosures.letters.services.drafts import (
    HEAD,
    draft_correction,
    draft_letter,
    drop_letter,
    edit_letter,
    redraft_letter,
)
from disclosures.letters.services.errors import Incomplete, NothingToTell, OtherDay, Outdated
from disclosures.letters.services.issues import SHEET, issue_letter, require_ready, set_day, why_wrong_day
from disclosures.letters.services.texts import check_letter, open_letter, words_of

__all__ = [
    "HEAD",
    "SHEET",
    "Incomplete",
    "NothingToTell",
    "OtherDay",
    "Outdated",
    "check_letter",
    "draft_correction",
    "draft_letter",
    "drop_letter",
    "edit_letter",
    "follow_return",
    "follow_sending",
    "issue_letter",
    "open_letter",
    "redraft_letter",
    "require_ready",
    "set_day",
    "why_wrong_day",
    "words_of",
]
