"""The two fields of a notice, for its own page and for each line of an activity's 帳票."""

from django import forms

from nerima_core.web.forms import OptimisticLockForm, StepForm, textarea_field
from registry.activities.models import ONE_NOTICE, NoticeException


class NoticeFields(StepForm):
    """The wording or an exception, never both."""

    purpose_notice = textarea_field(
        "利用目的の明示の文言", rows=2, required=False, help_text="帳票に記載している文言（法第62条）。"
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


class NoticeForm(NoticeFields, OptimisticLockForm):
    """利用目的の明示の入力."""
