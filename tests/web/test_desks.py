"""A desk takes a step without its view's response, so a step says nothing in a hook that only its own page calls."""

from django.urls import get_resolver

from nerima_core.web.service_views import FormStep, ServiceFormView

HOOKS = {"dispatch", "get", "post", "form_valid", "form_invalid", "succeed", "respond_stale", "render_to_response"}
APPS = ("disclosures.", "incidents.", "nerima_core.dispatches.")
NO_STEP = "no step of a desk has it as its form"
# The classes that make responses of their own, and why a desk can do without.
OWN_RESPONSES = {
    "IssueMixin": "a button away from the page asks for the approval",
    **dict.fromkeys(("ApproveDispatchView", "DispatchFormView", "IssueLetterView"), "decorated, as the desk itself is"),
    **dict.fromkeys(("EditLetterView", "CompleteStatementView", "IssueStatementView"), "decorated likewise"),
    **dict.fromkeys(("PublishIncidentView", "DraftStatementView"), "leads first to the account, as the steps do"),
    "DraftEditor": "the desk answers a preview itself",
    **dict.fromkeys(("SettleIncidentView", "ConfirmExplanationView"), NO_STEP),
    **dict.fromkeys(
        ("RepeatRequestView", "IdentifyPersonView", "LookAtRequesterView", "FindRequestsView", "RecordApprovalView"),
        NO_STEP,
    ),
}


def descendants(kind):
    return {one for child in kind.__subclasses__() for one in (child, *descendants(child))}


def test_no_step_of_a_case_keeps_behaviour_from_its_desk():
    assert get_resolver().url_patterns  # which imports every step
    steps = [one for one in descendants(FormStep) - {ServiceFormView} if one.__module__.startswith(APPS)]
    steps = [one for one in steps if not one.__module__.startswith("disclosures.redaction")]  # it has its own editor
    assert {one.__name__ for one in steps if HOOKS & one.__dict__.keys()} == OWN_RESPONSES.keys()
