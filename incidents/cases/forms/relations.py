"""The forms that link an incident with another case."""

from typing import Any

from django import forms
from django.db.models import QuerySet

from incidents.cases.forms.case import EditIncidentForm, ReportIncidentForm
from incidents.models import Incident
from nerima_core.web.forms import OptimisticLockForm, textarea_field

_UNLINK = "none"
# Facts about the event itself. Each organ (実施機関) has its own dates known, persons and kinds of data.
_SHARED_FACTS = (
    "title", "kind", "occurred_on", "actor", "actor_note", "partner", "summary", "data_items", "channel", "leakage",
    "loss", "damage", "recipient", "is_wrongful", "cause_code", "cause", "cause_certainty",
)  # fmt: skip


class LinkIncidentForm(OptimisticLockForm):
    def __init__(self, *args: Any, incidents: QuerySet[Incident], is_linked: bool, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.incidents = {str(incident.pk): incident for incident in incidents.select_related("department")}
        choices = [("", "選択してください")]
        if is_linked:
            choices.append((_UNLINK, "関連付けを解除する"))
        choices += [(key, _label(incident)) for key, incident in self.incidents.items()]
        hint = (
            "報告の新しい順です。" if self.incidents else "関連付けできる事故がありません。先に事故を報告してください。"
        )
        self.fields["incident"] = forms.ChoiceField(label="報告済みの事故", choices=choices, help_text=hint)

    def clean_incident(self) -> Incident | None:
        return self.incidents.get(self.cleaned_data["incident"])


def _label(incident: Incident) -> str:
    department = incident.department.name if incident.department else ""
    parts = [incident.receipt_number, incident.title, department, f"発生：{incident.occurred_words}"]
    return "　".join(filter(None, parts))


class RelatedIncidentForm(ReportIncidentForm):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["noticed_on"].help_text = "この実施機関の情報も対象であると分かった日。元の事故とは別に起算します。"
        self.fields["persons"].help_text = "この実施機関の分だけを入力します。"

    @staticmethod
    def of(first: Incident) -> dict[str, Any]:
        facts = EditIncidentForm.of(first)
        return {name: facts[name] for name in _SHARED_FACTS}


class KnowingDayForm(OptimisticLockForm):
    optional_notes = {"reason": "起算日を変えない場合は必須"}

    day = forms.DateField(widget=forms.HiddenInput, required=False)
    adopts = forms.TypedChoiceField(
        label="報告期限の起算日",
        choices=[
            ("yes", "その日に事態（おそれを含む。）を知ったものとして、起算日を改める"),
            ("no", "起算日を変えない"),
        ],
        coerce=lambda reply: reply == "yes",
        widget=forms.RadioSelect(attrs={"class": "boxes-v"}),
    )
    reason = textarea_field(
        "理由", 2, required=False, help_text="所管課も読む変更履歴に残ります。氏名は入力しないでください。"
    )
