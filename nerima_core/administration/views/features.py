"""The page on which features are switched on and off (使用する機能)."""

from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpResponse

from nerima_core.organization import features, services
from nerima_core.web.forms import StepForm
from nerima_core.web.service_views import ServiceFormView


def _choices() -> list[tuple[str, str]]:
    return [
        (code, f"{module.label}（外しても、{module.duty}は残ります）" if module.duty else module.label)
        for code, module in features.all_modules().items()
    ]


class ModulesForm(StepForm):
    used = forms.MultipleChoiceField(
        label="使用する機能",
        required=False,
        choices=_choices,
        widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes-v"}),
    )


class ChooseModulesView(ServiceFormView):
    form_class = ModulesForm
    service = services.choose_modules
    heading = "使用する機能"
    explanation = (
        "外した機能は、メニュー、ホーム、設定および検索に表示されません。登録したデータは残り、廃棄も続きます。"
    )
    success_message = "使用する機能を保存しました。"
    success_url = "choose_modules"

    def get_initial(self) -> dict[str, Any]:
        return {"used": list(features.all_modules().keys() - features.codes_off())}

    def succeed(self, result: list[features.Module]) -> HttpResponse:
        for module in result:
            if module.duty:
                messages.warning(self.request, f"「{module.label}」を外しても、{module.duty}は残ります。")
        return super().succeed(result)
