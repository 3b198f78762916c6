"""Form helpers for adding a paper to a given agenda item, and for the date on which a packet was sent."""

from datetime import date

from django import forms

from councils.models import AgendaItem, Meeting, Subject
from councils.papers.forms import AddPaperForm
from nerima_core.web.forms import StepForm, date_field


def narrow_to_item(form: AddPaperForm, item: AgendaItem) -> None:
    """Hide the form's agenda item field, and remove the fields that do not apply to `item`."""
    if item.subject != Subject.INCIDENT:
        form.fields.pop("report", None)
    if item.subject != Subject.ASSESSMENT and item.matter_kind != "annual-report":
        form.fields.pop("matter", None)
    form.fields["item"].widget = forms.HiddenInput()


class DistributionDayForm(StepForm):
    distributed_on = date_field("送付日")


def default_sending_day(meeting: Meeting, today: date) -> date | None:
    """Return the default sending date for a meeting's packet: today, or None once the meeting date has passed."""
    return today if today <= meeting.held_on else None
