"""The checkbox by which the editor of an incident's text says that only its wording changed."""

from django import forms

from incidents.models import Incident
from incidents.public_explanation.rewording import FIELD
from incidents.public_explanation.status import explanation_status


def add_rewording_checkbox(form: forms.BaseForm, incident: Incident, subject: str, *, after: str) -> None:
    """Add the checkbox below the field `after`, if the form has that field and the incident has an explanation.

    `subject` names the texts that the checkbox covers.
    """
    if after not in form.fields or not explanation_status(incident).rows:
        return
    order = list(form.fields)
    order.insert(order.index(after) + 1, FIELD)
    form.fields[FIELD] = forms.BooleanField(
        label=f"{subject}は表現のみを改めた（事実は同じ）",
        required=False,
        help_text="この文の変更では、対外説明を要見直しにしません。",
    )
    form.order_fields(order)
