"""The little that the page of a plain incident still asks."""

from typing import Any

from django import forms
from django.utils import timezone

from incidents.cases.forms.measures import CloseIncidentForm
from incidents.models import Incident
from incidents.public_explanation.forms import AccountFields
from incidents.public_explanation.text_suggestions import built_summary
from incidents.simple_cases.services import way_by_policy

_PARTS = ("summary", "cause", "actor_note")
_CLOSING = ("lock", "publication", "measures", "due_on", "done_on", "reason")


class SettleIncidentForm(CloseIncidentForm, AccountFields):
    """The two parts that every account needs, and the measures where the department has named none."""

    def __init__(self, *args: Any, incident: Incident, **kwargs: Any) -> None:
        super().__init__(*args, incident=incident, **kwargs)
        for name in self.fields.keys() & {"measures", "reason"}:
            self.fields[name].widget.attrs["rows"] = 2
        for name in self.fields.keys() & {"due_on", "done_on"}:
            self.fields[name].help_text = ""
        if "measures" in self.fields:  # its days stand beside it
            self.fields["due_on"].label = "期限"
            self.fields["done_on"].label = "完了日"
        self.fields["lock"] = forms.IntegerField(widget=forms.HiddenInput)
        self.fields["publication"] = forms.CharField(widget=forms.HiddenInput, required=False)
        self.add_account(incident, timezone.localdate(), _PARTS)
        self.initial["summary"] = self.initial["summary"] or built_summary(incident)
        self.fields["summary"].help_text = "「書類」は、具体的な名称（口座振替の通知など）に改めます。"
        self.fields["cause"].help_text = ""
        self.ask_about_doubts()

    @classmethod
    def of(cls, incident: Incident) -> dict[str, Any]:
        return {"lock": incident.lock, "publication": way_by_policy(timezone.localdate())}

    def arguments(self) -> dict[str, Any]:
        return {name: value for name, value in super().arguments().items() if name in _CLOSING} | {
            "wording": self.wording()
        }
