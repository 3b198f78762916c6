"""The form for accepting and closing a simple incident on one page."""

from typing import Any

from django import forms
from django.utils import timezone

from incidents.cases.forms.measures import CloseIncidentForm
from incidents.models import Incident
from incidents.public_explanation.forms import ExplanationFormBase
from incidents.public_explanation.text_suggestions import built_summary
from incidents.simple_cases.services import default_publication

_PARTS = ("summary", "cause", "actor_note")
_CLOSING = ("lock", "publication", "measures", "due_on", "done_on", "reason")


class SettleIncidentForm(CloseIncidentForm, ExplanationFormBase):
    """The form that closes a simple incident on one page.

    It asks for the public explanation's summary and cause, and for preventive measures if the department entered none.
    """

    def __init__(self, *args: Any, incident: Incident, **kwargs: Any) -> None:
        super().__init__(*args, incident=incident, **kwargs)
        for name in self.fields.keys() & {"measures", "reason"}:
            self.fields[name].widget.attrs["rows"] = 2
        for name in self.fields.keys() & {"due_on", "done_on"}:
            self.fields[name].help_text = ""
        if "measures" in self.fields:  # short labels suffice, because the dates are shown beside the measures
            self.fields["due_on"].label = "期限"
            self.fields["done_on"].label = "完了日"
        self.fields["lock"] = forms.IntegerField(widget=forms.HiddenInput)
        self.fields["publication"] = forms.CharField(widget=forms.HiddenInput, required=False)
        self.add_explanation_fields(incident, timezone.localdate(), _PARTS)
        self.initial["summary"] = self.initial["summary"] or built_summary(incident)
        self.fields["summary"].help_text = "「書類」は、具体的な名称（口座振替の通知など）に改めます。"
        self.fields["cause"].help_text = ""
        self.add_warning_checkboxes()

    @classmethod
    def of(cls, incident: Incident) -> dict[str, Any]:
        return {"lock": incident.lock, "publication": default_publication(timezone.localdate())}

    def arguments(self) -> dict[str, Any]:
        return {name: value for name, value in super().arguments().items() if name in _CLOSING} | {
            "wording": self.wording()
        }
