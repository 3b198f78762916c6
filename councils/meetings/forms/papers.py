"""Validates the paper of a known item, and the day on which a packet was sent."""

from datetime import date

from django import forms

from councils.models import AgendaItem, Meeting, Subject
from councils.papers.forms import AddPaperForm
from nerima_core.web.forms import StepForm, date_field


def narrow_to_item(form: AddPaperForm, item: AgendaItem) -> None:
    """Leave out what the item settles."""
    if item.subject != Subject.INCIDENT:
        form.fields.pop("report", None)
    if item.subject != Subject.ASSESSMENT and item.matter_kind != "annual-report":
        form.fields.pop("matter", None)
    form.fields["item"].widget = forms.HiddenInput()


class DistributionDayForm(StepForm):
    distributed_on = date_field("送付日")


def offered_sending_day(meeting: Meeting, today: date) -> date | None:
    """After the meeting, today is not the day on which its papers left."""
    return today if today <= meeting.held_on else None
