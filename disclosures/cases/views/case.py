"""The panels of a request's page (disclosures.case_page), and the actions that they offer."""

from collections.abc import Callable, Sequence
from typing import Any

from disclosures.appeals import searches
from disclosures.cases.views.course import course_panel, kept_outcomes_panel, referrals_panel
from disclosures.cases.views.receipt import receipt_panel
from disclosures.deadlines.views import corrections_panel, deadline_panel
from disclosures.letters.views import letters_panel
from disclosures.models import DisclosureRequest, RequestStatus
from disclosures.requesters.views.notes import notes_panel
from disclosures.requesters.views.people import requester_panel
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.organization.permissions.disclosures import DISCLOSURES

# What the page offers, for whoever may; the steps and each panel's template ask `may`.
ACTIONS = [*DISCLOSURES, "edit_redaction"]
_SEARCHING = {"refer_request", "answer_referral", "return_referral", "remove_referral", "edit_documents"}
# What a panel of the page shows beside the request itself: its part of the template's context.
Panel = Callable[[SignedInRequest, DisclosureRequest], dict[str, Any]]
SUMMARY: Sequence[Panel] = (receipt_panel, requester_panel, deadline_panel, referrals_panel)
COURSE: Sequence[Panel] = (corrections_panel, course_panel, letters_panel, notes_panel)
# Of a request whose content was erased.
ERASED: Sequence[Panel] = (receipt_panel, deadline_panel, kept_outcomes_panel)


def allowed_actions(request: SignedInRequest, case: DisclosureRequest) -> set[str]:
    """Whether a decided request is searched again would cost the table queries, so its loaded rows are asked first."""
    is_searched = case.status == RequestStatus.OPEN or searches.appeal_awaiting_redecision(case)
    return rules.allowed(request.user, ACTIONS if is_searched else set(ACTIONS) - _SEARCHING, case)


def read(request: SignedInRequest, case: DisclosureRequest, panels: Sequence[Panel]) -> dict[str, Any]:
    """The template's context for these panels."""
    return {name: value for panel in panels for name, value in panel(request, case).items()}
