"""Tells whether a draft only records a document that was already sent."""

from incidents.models import Statement
from nerima_core.dispatches.models import Dispatch


def was_already_sent(statement: Statement, dispatch: Dispatch) -> bool:
    """Return whether the user has marked the draft as already sent on its date
    (`backdated_drafts.mark_already_sent`).
    """
    return bool(dispatch.options.get("sent_on") == str(statement.paper_day))
