"""A template tag that shows a document's current step (approval, issue and printing, or sending) on any page.

Load with `{% load paper_steps %}`.
"""

from urllib.parse import urlencode

from django import template
from django.db.models import Model
from django.urls import reverse
from django.utils import timezone

from nerima_core.dispatches import kinds
from nerima_core.dispatches.forms import ALREADY_SENT, ISSUING, SendingForm
from nerima_core.dispatches.models import LAPSED, Approval, Dispatch, Status
from nerima_core.dispatches.numbers import NUMBER, number_field
from nerima_core.dispatches.services.approvals import ApprovalState
from nerima_core.organization import rules
from nerima_core.web.forms import StepForm

register = template.Library()


@register.inclusion_tag("dispatches/_present_step.html", takes_context=True)
def present_step(context: template.Context, code: str, row: Model, primary: bool = True) -> dict[str, object]:
    """Render the buttons and form for a document's current step, which pass the current page as `next`.

    Usage: `{% present_step "council_letter" letter %}`, outside any form.
    """
    kind = kinds.get(code)
    request = context["request"]
    key = kind.key_of(row)
    newest = Dispatch.objects.of(code, key).exclude(status=Status.DROPPED).first()
    back = urlencode({"next": request.get_full_path()})
    values: dict[str, object] = {
        "request": request,
        "csrf_token": context.get("csrf_token"),
        "kind": kind,
        "button_class": "btn-p" if primary else "",
    }
    if newest is None or newest.status == Status.DRAFT:
        standing = ApprovalState.of(kind, row)
        issue_url = kind.issue_url(standing.dispatch)
        step = _draft_step(standing) if rules.may_on(request.user, kind.action, row) else ""
        if step == "issue" and kind.needs_issue_page(row):
            step = "review"
        if kind.blank_number_note and step in ("submit", "issue") and not standing.is_approved:
            values["form"] = _number_form(standing)
        return values | {
            "stage": LAPSED if standing.is_void else standing.dispatch.stage,
            "step": step,
            "url": f"{issue_url}?{back}",
            "left_url": f"{issue_url}?{ISSUING}={ALREADY_SENT}&{back}",
        }
    values |= {"stage": newest.stage, "dispatch": newest}
    if kind.print_route and rules.may(request.user, kind.print_route):
        values["pdf_url"] = kind.pdf_url(newest)
    if newest.stage == Status.ISSUED and rules.may_on(request.user, "record_sending", newest):
        form = SendingForm(
            ways=kind.ways_of(row), initial={"sent_on": timezone.localdate()}, auto_id=f"sending-{newest.pk}-%s"
        )
        values |= {"step": "send", "form": form, "url": f"{reverse('record_sending', args=[newest.pk])}?{back}"}
    return values


def _number_form(standing: ApprovalState) -> StepForm:
    form = StepForm(auto_id=f"{standing.kind.code}-{standing.dispatch.row}-%s")
    form.fields[NUMBER] = number_field(standing.kind, standing.row, standing.options)
    return form


def _draft_step(standing: ApprovalState) -> str:
    """Return the draft's next step: "review", "submit", "issue", or "" while it awaits approval.

    "review" means that only the issue page can show or ask for what is needed.
    """
    if standing.changes or standing.is_void or standing.may_record or standing.approval == Approval.RETURNED:
        return "review"
    if standing.may_submit:
        return "submit"
    return "" if standing.is_missing else "issue"
