"""The form fields of a purpose notice, used on its own page and in each row of an activity's collecting forms."""

from django import forms

from nerima_core.web.forms import OptimisticLockForm, StepForm, textarea_field
from registry.activities.models import ONE_NOTICE, NoticeException


class NoticeFields(StepForm):
    """A form that takes either the text of a purpose notice or the exception that waives it, never both."""

    purpose_notice = textarea_field(
        "利用目的の明示の文言", rows=2, required=False, help_text="帳票に記載している文言（法第62条）。"
    )
    notice_exception = forms.ChoiceField(
        label="明示しない場合の理由", required=False, choices=[("", "該当しない"), *NoticeException.choices]
    )

    def clean_notice_exception(self) -> str:
        """Raise ValidationError if both an exception and a notice text are given."""
        exception: str = self.cleaned_data["notice_exception"]
        if exception and self.cleaned_data.get("purpose_notice"):
            raise forms.ValidationError(ONE_NOTICE)
        return exception


class NoticeForm(NoticeFields, OptimisticLockForm):
    """The form that edits a collecting form's purpose notice (利用目的の明示), with optimistic locking."""
