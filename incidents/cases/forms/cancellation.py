"""The form that cancels an incident."""

from django import forms
from django.db.models import QuerySet

from incidents.models import Incident
from nerima_core.web.forms import ReasonForm


class CancelIncidentForm(ReasonForm):
    def __init__(self, *args: object, others: QuerySet[Incident], **kwargs: object) -> None:
        super().__init__(*args, **kwargs)
        self.others = {str(other.pk): other for other in others}
        choices = [(key, f"{other.receipt_number}　{other.title}") for key, other in self.others.items()]
        self.fields["remaining"] = forms.ChoiceField(
            label="残す事故",
            required=False,
            choices=[("", "（なし）"), *choices],
            help_text="二重の報告の場合に、受付済みの事故から選択します。この報告の課を、残す事故の所管に加えます。",
        )

    def clean_remaining(self) -> Incident | None:
        return self.others.get(self.cleaned_data["remaining"])
