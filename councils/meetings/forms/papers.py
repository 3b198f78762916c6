"""Validates the paper of a known item, and the day on which a packet was sent."""

from django import forms

from councils.models import AgendaItem, Subject
from councils.papers.forms import AddPaperForm
from nerima_core.web.forms import StepForm, day_box

# The issued papers that an item of each subject may be about.
_ISSUED_PAPERS = {"report": Subject.INCIDENT, "audit_paper": Subject.AUDIT}


def narrow_to_item(form: AddPaperForm, item: AgendaItem) -> None:
    """Leave out what the item settles."""
    unrelated = [name for name, subject in _ISSUED_PAPERS.items() if item.subject != subject]
    if item.subject != Subject.ASSESSMENT and item.matter_kind != "annual-report":
        unrelated.append("matter")
    for name in unrelated:
        form.fields.pop(name, None)
    form.fields["item"].widget = forms.HiddenInput()


class DistributionDayForm(StepForm):
    distributed_on = day_box("送付日")
