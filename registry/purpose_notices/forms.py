"""The two fields of a notice, for its own page and for each line of an activity's 帳票."""

from typing import Any

from django import forms

from common.validators import reason_text
from registry.models import ONE_NOTICE, CollectingForm, NoticeException
from web.forms import StepForm, area


class NoticeFields(StepForm):
    """The wording or an exception, never both."""

    purpose_notice = forms.CharField(
        label="利用目的の明示の文言",
        required=False,
        widget=area(2),
        validators=[reason_text],
        help_text="帳票に記載している文言（法第62条）。",
    )
    notice_exception = forms.ChoiceField(
        label="明示しない場合の理由", required=False, choices=[("", "該当しない"), *NoticeException.choices]
    )

    def clean_notice_exception(self) -> str:
        """ValidationError beside a wording."""
        exception: str = self.cleaned_data["notice_exception"]
        if exception and self.cleaned_data.get("purpose_notice"):
            raise forms.ValidationError(ONE_NOTICE)
        return exception


class NoticeForm(NoticeFields):
    """利用目的の明示の入力."""

    lock = forms.IntegerField(widget=forms.HiddenInput)

    @classmethod
    def of(cls, form: CollectingForm) -> dict[str, Any]:
        """What the fields hold."""
        return {name: getattr(form, name) for name in cls.base_fields}
