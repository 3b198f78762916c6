"""The little that the page of a plain incident still asks."""

from copy import copy
from typing import Any

from django import forms
from django.utils import timezone

from incidents.cases.forms.measures import CloseIncidentForm
from incidents.models import Incident
from incidents.plain.services import way_by_policy
from incidents.publication import wording
from incidents.publication.polite_style import polite
from incidents.publication.publishing import names_told, public_texts
from nerima_core.common.validators import long_text, reason_text
from nerima_core.printing.prose.cleaning import clean
from nerima_core.web.forms import text_box


class SettleIncidentForm(CloseIncidentForm):
    """The public sentences, and the measures where the department has named none."""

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
        self.fields["public_summary"] = text_box(
            "公表する内容",
            2,
            validators=[long_text],
            help_text="「書類」は、具体的な名称（口座振替の通知など）に改めます。氏名は入力しません。",
        )
        self.fields["cause"] = text_box("原因", 2, validators=[reason_text])
        if polite(incident.cause) != incident.cause:
            self.fields["cause"].help_text = "所管課の文を、です・ます体にした案です。事故の原因として保存します。"
        worded = copy(incident)
        worded.cause = self["cause"].value() or ""
        worded.public_summary = self["public_summary"].value() or ""
        if names := names_told(public_texts(worded)):
            label = f"学校名・個人名と思われる語（{'、'.join(names)}）は、名前ではないことを確認した"
            self.fields["names_checked"] = forms.BooleanField(label=label, required=False)

    @classmethod
    def of(cls, incident: Incident) -> dict[str, Any]:
        return {
            "lock": incident.lock,
            "cause": polite(incident.cause),
            "publication": way_by_policy(timezone.localdate()),
            "public_summary": incident.public_summary or _proposed_summary(incident),
        }

    def clean_public_summary(self) -> str:
        return clean(self.cleaned_data["public_summary"])


def _proposed_summary(incident: Incident) -> str:
    """The department's own words are internal, so a sentence is proposed only where the fields say what happened."""
    if incident.channel not in wording.WAYS or incident.recipient not in wording.RECIPIENTS:
        return ""
    return wording.built_summary(incident, incident.channel, "書類", wording.RECIPIENTS[incident.recipient])
