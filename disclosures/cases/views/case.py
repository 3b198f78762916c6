"""開示等請求: the page of one request: its steps, and on other tabs its course and its letters."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_GET

from disclosures.cases import related_rows
from disclosures.cases.steps import steps_of
from disclosures.cases.steps.handling import answering
from disclosures.cases.views.answering import find_request
from disclosures.cases.views.course import COURSE_ACTIONS, course_panel, kept_outcomes_panel, referrals_panel
from disclosures.cases.views.receipt import receipt_panel
from disclosures.deadlines.views import corrections_panel, deadline_panel
from disclosures.decisions.outcomes import words_of
from disclosures.letters.views import letters_panel
from disclosures.models import DisclosureRequest, RequestStatus
from disclosures.requesters.views.guarding import confidential
from disclosures.requesters.views.people import requester_panel
from organization import rules

# What the page offers, for whoever may; the steps and each panel's template ask `may`.
_ACTIONS = [
    "record_request_fee", "edit_redaction", "reschedule_correction", "reschedule_hearing",
    "edit_request", "look_at_requester", "unlock_requester", "repeat_request", "read_request_subject",
    "ask_request_correction", "settle_request_correction", "take_back_request_correction", "extend_request",
    "notify_mass", "take_back_extension", "close_request", "reopen_request", "erase_request", "print_erasure",
    "report_authority_loss", "revoke_authority_loss", "view_letter", "draft_letter", "edit_letter", "issue_letter",
    *COURSE_ACTIONS,
]  # fmt: skip
# What a panel of the page shows beside the request itself: its part of the template's context.
Panel = Callable[[HttpRequest, DisclosureRequest], dict[str, Any]]
SUMMARY_PANELS: Sequence[Panel] = (receipt_panel, requester_panel, deadline_panel)
# By the value of `?tab=`: the label, and the panels beside the summary.
TABS: Mapping[str, tuple[str, Sequence[Panel]]] = {
    "": ("対応状況", ()),
    "course": ("処理の詳細", (corrections_panel, referrals_panel, course_panel)),
    "letters": ("通知書等", (letters_panel,)),
}
# Of a request whose content was erased.
ERASED_PANELS: Sequence[Panel] = (receipt_panel, deadline_panel, kept_outcomes_panel)


@confidential
@require_GET
def view_disclosurerequest(request: HttpRequest, pk: int) -> HttpResponse:
    """開示等請求: what is asked, by when it is decided, and what may be done next; who asks is on a page of its own."""
    case = find_request(request, "view_disclosurerequest", pk)
    context: dict[str, Any] = {"case": case, "may": rules.allowed(request.user, _ACTIONS, case)}
    if case.erased_on is not None:
        return render(request, "disclosures/erased_request.html", context | _panels(request, case, ERASED_PANELS))
    related_rows.prefetch([case])
    context |= _panels(request, case, SUMMARY_PANELS)
    if rules.may(request.user, "view_request_outcome"):
        context |= _tab(request, case, context["may"])
    else:  # a department sees its own referrals, and nothing of the decision
        context["steps"] = answering(referrals_panel(request, case)["referrals"], case.status == RequestStatus.OPEN)
    return render(request, "disclosures/request.html", context)


def _tab(request: HttpRequest, case: DisclosureRequest, may: set[str]) -> dict[str, Any]:
    tab = asked if (asked := request.GET.get("tab", "")) in TABS else ""
    return _panels(request, case, TABS[tab][1]) | {
        "tab": tab,
        "tabs": [(key, label) for key, (label, _) in TABS.items()],
        "steps": [] if tab else steps_of(case, may, timezone.localdate()),
        "appealable": [(row, words_of(row)) for row in case.outcomes.standing().exclude(notified_on=None)],
    }


def _panels(request: HttpRequest, case: DisclosureRequest, panels: Sequence[Panel]) -> dict[str, Any]:
    return {name: value for panel in panels for name, value in panel(request, case).items()}
