"""The pages of the steps that both registers have; each register adds its service and what stands beside the form."""

from typing import Any

from django.urls import reverse

from common.municipality import localize_lazy
from registry.procedure.forms import ReasonForm
from web.editing import ServiceFormView


class SubmitView(ServiceFormView):
    submit_label = "提出"
    explanation = localize_lazy("情報公開課へ提出します。登録または差戻しまで、内容は変更できません。")
    success_message = localize_lazy("情報公開課へ提出しました。")


class ReturnView(ServiceFormView):
    form_class = ReasonForm
    submit_label = "差戻し"
    explanation = "理由を付して、所管課に差し戻します。"
    success_message = "所管課へ差し戻しました。"
    is_destructive = True


class WithdrawView(ServiceFormView):
    form_class = ReasonForm
    submit_label = "取下げ"
    explanation = "この下書きは登録されません。現在有効な内容には影響しません。この操作は取り消せません。"
    success_message = "取り下げました。"
    is_destructive = True


class RegisterView(ServiceFormView):
    form_takes = {"version": "object"}
    submit_label = "登録"
    explanation = "登録し、効力発生日から有効にします。"
    success_message = "登録しました。"


class ReviseView(ServiceFormView):
    form_class = ReasonForm
    submit_label = "変更を起案"
    explanation = "現在の内容を複写した下書きを作成します。登録されるまでは、現在の内容が有効です。"
    success_message = "変更の下書きを作成しました。"
    shows_impact = True
    edit_route: str

    def get_next_url(self, result: Any) -> Any:
        return reverse(self.edit_route, args=[result.pk])


class AbolishView(ServiceFormView):
    form_takes = {"version": "object"}
    submit_label = "廃止"
    is_destructive = True
    shows_impact = True
