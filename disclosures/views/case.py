"""開示等請求: the page of one request, made of panels; each subject has its own."""

from collections.abc import Callable, Sequence
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from disclosures.models import DisclosureRequest
from disclosures.views.answering import find_request
from disclosures.views.course import COURSE_ACTIONS, course_panel, kept_outcomes_panel, referrals_panel
from disclosures.views.guarding import confidential
from disclosures.views.letters import letters_panel
from disclosures.views.people import requester_panel
from disclosures.views.receipt import receipt_panel
from disclosures.views.terms import corrections_panel, deadline_panel
from organization import rules

# What the page offers, for whoever may; each panel's template asks `may`.
_ACTIONS = [
    "edit_request", "look_at_requester", "unlock_requester", "repeat_request", "read_request_subject",
    "ask_request_correction", "settle_request_correction", "take_back_request_correction", "extend_request",
    "notify_mass", "take_back_extension", "close_request", "reopen_request", "erase_request", "print_erasure",
    "report_authority_loss", "revoke_authority_loss", *COURSE_ACTIONS,
]  # fmt: skip
# What a panel of the page shows beside the request itself: its part of the template's context.
Panel = Callable[[HttpRequest, DisclosureRequest], dict[str, Any]]


PANELS: Sequence[Panel] = (
    receipt_panel, requester_panel, deadline_panel, corrections_panel, referrals_panel, course_panel, letters_panel,
)  # fmt: skip
# Of a request whose content was erased.
ERASED_PANELS: Sequence[Panel] = (receipt_panel, deadline_panel, kept_outcomes_panel)


@confidential
@require_GET
def view_disclosurerequest(request: HttpRequest, pk: int) -> HttpResponse:
    """開示等請求: what is asked, by when it is decided, and what may be done next; who asks is on a page of its own."""
    case = find_request(request, "view_disclosurerequest", pk)
    context: dict[str, Any] = {"case": case, "may": rules.allowed(request.user, _ACTIONS, case)}
    is_erased = case.erased_on is not None
    for panel in ERASED_PANELS if is_erased else PANELS:
        context |= panel(request, case)
    return render(request, "disclosures/erased_request.html" if is_erased else "disclosures/request.html", context)
