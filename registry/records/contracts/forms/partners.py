"""相手方の台帳の入力らん."""

from typing import Any

from django import forms

from nerima_core.common.forms import ProjectModelForm
from nerima_core.common.municipality import localize_lazy
from nerima_core.web.forms import textarea_widget
from registry.records.contracts.services.partners import IDENTITY
from registry.records.models import Partner
from registry.records.models.partners import CONTACT_FIELDS


class PartnerForm(ProjectModelForm):
    """相手方: a new one, or one that stands."""

    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput)

    class Meta:
        model = Partner
        fields = ["name", "address", "former_names", "certifications", "policies", *CONTACT_FIELDS, "note"]
        widgets = {"note": textarea_widget(3)}
        error_messages = {
            "name": {
                "unique": "この名称の相手方は、台帳にあります。合併の場合は「合併・承継を登録」を使用してください。"
            }
        }
        help_texts = {
            "name": "名称を変更すると、従前の名称が旧名称に残ります。記録票には、「変更の一括反映」で反映します。",
            "address": "登録済みの住所を変更すると、所管課に通知します。記録票には、「変更の一括反映」で反映します。",
            "certifications": "例：プライバシーマーク",
            "policies": "例：個人情報保護方針、情報セキュリティ方針",
            "contact_section": localize_lazy("情報公開課と、この相手方の記録票がある課にのみ表示します。"),
        }

    def __init__(self, *args: Any, may_rename: bool, has_contact: bool, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["lock"].initial = self.instance.lock
        if not has_contact:
            for name in CONTACT_FIELDS:
                del self.fields[name]
        if not may_rename:
            reserved = IDENTITY if self.instance.pk else ["former_names"]
            for name in reserved:
                del self.fields[name]

    def values(self) -> dict[str, Any]:
        """The service's `values`."""
        return {name: self.cleaned_data[name] for name in self._meta.fields if name in self.fields}
