"""Prompts for the review board's (審査会) name at the first appeal, if the municipality used the short first set-up."""

from django import forms
from django.db import transaction

from disclosures.models import Appeal
from nerima_core.organization import rules
from nerima_core.organization.models import Ward
from nerima_core.organization.services import save_ward
from nerima_core.web.service_views import ServiceFormView


class ReviewBoardMixin(ServiceFormView):
    def get_form(self, form_class: object = None) -> forms.BaseForm:
        form: forms.BaseForm = super().get_form()
        ward = rules.may(self.user, "edit_organization") and Ward.objects.exclude(started_on=None).first()
        if ward and not Appeal.objects.exists():
            note = "条例で名称を確認してください。自治体の設定に保存され、諮問書の宛先になります。"
            form.fields["review_board"] = forms.CharField(
                label="諮問する審査会の名称", max_length=80, initial=ward.review_board, required=False, help_text=note
            )
        return form

    @transaction.atomic
    def perform(self, form: forms.BaseForm) -> object:
        if name := form.cleaned_data.pop("review_board", ""):
            ward = Ward.objects.select_for_update().get()
            ward.review_board = name
            save_ward(ward, actor=self.user, reason="最初の審査請求の受付")
        return super().perform(form)
