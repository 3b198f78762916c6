"""The form of 公表の方針, in the admin and under マスタ管理."""

from django import forms

from nerima_core.organization.models import Ward
from nerima_privacy.public.fields import ACTIVITY_CHOICES
from nerima_privacy.public.models import PublicPolicy
from registry.activities import links


def _activity_choices() -> list[tuple[str, str]]:
    return [(key, label) for key, label in ACTIVITY_CHOICES if not links.is_switched_off(key)]


class PublicPolicyForm(forms.ModelForm):
    """The items of 業務登録 as boxes to tick, in the order of the registration."""

    activity_fields = forms.MultipleChoiceField(
        choices=_activity_choices, widget=forms.CheckboxSelectMultiple, required=False
    )

    licence_url = forms.URLField(required=False, assume_scheme="https")
    request_url = forms.URLField(required=False, assume_scheme="https")

    class Meta:
        model = PublicPolicy
        fields = [
            "valid_from",
            "valid_to",
            "basis",
            "activity_fields",
            "keeps_names",
            "publishes_reports",
            "licence",
            "licence_url",
            "contact",
            "request_url",
            "request_hours",
            "postal_guide",
            "notice",
        ]

    def __init__(self, *args: object, **kwargs: object) -> None:
        super().__init__(*args, **kwargs)
        # A first policy must not take down the reports that are public without one.
        if self.instance.pk is None and Ward.objects.filter(publishes_reports=True).exists():
            self.initial["publishes_reports"] = True
        for name in self.fields.keys() & {*PublicPolicyForm.Meta.fields}:
            column, field = PublicPolicy._meta.get_field(name), self.fields[name]
            field.label, field.help_text = column.verbose_name, column.help_text
