"""開示等請求の通知書等 in every state that a page shows."""

from disclosures.models import Letter
from tests.disclosures.letters import decided, drafted, edited
from tests.e2e.page import Page


def letters():
    """A request with a draft, and what one does with it; names stand on none of the pages but those of the letter."""
    letter: Letter = drafted(decided().case)
    finished = edited(drafted(decided().case))
    return [
        Page("issue_letter", "kokai-tanto", [finished.case_id, finished.pk]),
        Page("view_disclosurerequest", "kokai-tanto", [letter.case_id]),
        Page("view_disclosurerequest", "kokai-tanto", [letter.case_id], query="?tab=letters"),
        Page("draft_letter", "kokai-tanto", [letter.case_id]),
        *[
            Page(name, "kokai-tanto", [letter.case_id, letter.pk])
            for name in ("view_letter", "edit_letter", "issue_letter")
        ],
    ]
