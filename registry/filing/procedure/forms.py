"""The forms for the filing steps that activities and files share."""

from datetime import date
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils import timezone

from nerima_core.common.formfields import WholeDateField
from nerima_core.common.validators import reason_text
from nerima_core.web.forms import ECHO, StepForm, textarea_widget
from registry.filing.procedure.transitions import register_of


def day_field(label: str, help_text: str = "例：R4.4.1", *, required: bool = True) -> WholeDateField:
    """Return a date field that shows the user how the input was interpreted."""
    return WholeDateField(label=label, required=required, widget=forms.TextInput(attrs=ECHO), help_text=help_text)


def answer_field(label: str, choices: list[tuple[str, str]], help_text: str = "") -> forms.TypedChoiceField:
    """Return an optional yes/no radio field with `choices` and "not filled in" (未記入), which cleans to None."""
    return forms.TypedChoiceField(
        label=label,
        choices=[("", "未記入"), *choices],
        coerce=lambda value: str(value) == "True",
        empty_value=None,
        widget=forms.RadioSelect,
        required=False,
        help_text=help_text,
    )


class ReasonForm(StepForm):
    """The form for a step that needs only a reason."""

    reason = forms.CharField(label="理由", widget=textarea_widget(4))


class DatedForm(StepForm):
    """Base form for changing or ending an activity or a file on the date `on`, which is checked against
    its versions.
    """

    is_end = False

    def __init__(self, *args: Any, version: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.version = version

    def clean_on(self) -> date:
        """Raise ValidationError if the activity or file cannot be changed or ended on the date `on`."""
        day: date = self.cleaned_data["on"]
        version, is_end = self.version, self.is_end or bool(self.version.ends_on)
        is_new = not (version.replaces_id or version.valid_from)
        if not is_new and (fault := register_of(version).date_error(version, day, is_end=is_end)):
            raise ValidationError(fault)
        return day


class AbolitionForm(DatedForm, ReasonForm):
    """The form for an abolition (廃止): its date and its reason. Each register's subclass declares the date field."""

    is_end, field_order = True, ["on", "reason"]


def add_change_date_field(form: Any, version: Any) -> None:
    """Add the date field `starts_on`, when a change takes effect, if `form` changes a registered activity or file."""
    is_change = version.replaces_id if version.valid_from is None else "lock" not in form.fields
    if is_change:
        words = "例：R9.4.1。この日から、変更後の内容になります。空欄の場合は、登録の日からです。"
        form.fields["starts_on"] = day_field("変更する日", words, required=False)
        is_coming = version.valid_from and version.valid_from > timezone.localdate()
        form.initial["starts_on"] = (
            version.valid_from if is_coming else None if version.valid_from else version.starts_on
        )


def correction_reason() -> forms.CharField:
    return forms.CharField(label="訂正の理由", widget=textarea_widget(2), validators=[reason_text])


class CorrectDayForm(StepForm):
    """The form that corrects a version's effective date (効力発生日の訂正)."""

    on = day_field("正しい効力発生日")
    registered_on = day_field(
        "正しい登録年月日", "空欄の場合、効力発生日と同じ日で登録していたときは合わせて訂正します。", required=False
    )
    reason = correction_reason()

    @staticmethod
    def of(version: Any) -> dict[str, Any]:
        """Return the form's initial data: the version's registered effective date."""
        return {"on": version.valid_from}


class CorrectAbolitionForm(StepForm):
    """The form that corrects the date and the reason of an abolition (廃止の訂正)."""

    on = day_field("正しい廃止の日（この日から廃止）", "例：R5.4.1。この日から効力を失います。")
    abolition_reason = forms.CharField(label="廃止の理由", widget=textarea_widget(2))
    reason = correction_reason()


class UndoForm(StepForm):
    """The form for the reason of an undo (取消し)."""

    reason = forms.CharField(label="取消しの理由", widget=textarea_widget(3), validators=[reason_text])


class UndoAbolitionForm(UndoForm):
    """The form that undoes the abolition (廃止の取消し) of an activity or a file, optionally changing nothing else."""

    alone = forms.BooleanField(
        label="廃止のみを取り消す",
        required=False,
        help_text="選択すると、「取消しの影響」にある他の変更を行いません。",
    )
