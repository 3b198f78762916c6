"""Forms for withdrawing a consent, registering a partner's succession, and undoing steps."""

from collections.abc import Iterable
from typing import Any

from django import forms

from nerima_core.common.formfields import WholeDateField
from nerima_core.common.validators import reason_text
from nerima_core.web.forms import ECHO, OptimisticLockForm, StepForm, date_field, textarea_widget
from registry.records.models import Partner


class UndoForm(StepForm):
    """A form for a step that requires only a reason."""

    reason = forms.CharField(label="理由", widget=textarea_widget(3), validators=[reason_text])


class WithdrawConsentForm(UndoForm):
    """The form with which a providing department withdraws its consent (同意の撤回), giving the last day of use."""

    ends_on = date_field("利用できる最終日", help_text="翌日から、効力がなくなります。")

    field_order = ["ends_on", "reason"]


class EmptyFieldsForm(UndoForm):
    """A form for choosing which of the fields that were filled in after acceptance to reset."""

    names = forms.MultipleChoiceField(
        label="空欄に戻す項目", widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes-v"})
    )

    field_order = ["names", "reason"]

    def __init__(self, *args: Any, choices: Iterable[tuple[str, str]], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["names"].choices = choices  # type: ignore[attr-defined]


class SuccessionForm(UndoForm):
    """The form that registers a partner's merger or succession (合併・承継): the successor and the date."""

    successor = forms.ModelChoiceField(
        label="承継先", queryset=Partner.objects.none(), help_text="一覧にない場合は、先に相手方の台帳に登録します。"
    )
    on = WholeDateField(label="承継日", widget=forms.TextInput(attrs=ECHO))

    field_order = ["successor", "on", "reason"]

    def __init__(self, *args: Any, partner: Partner, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        others = Partner.objects.exclude(pk=partner.pk).only("name")
        self.fields["successor"].queryset = others  # type: ignore[attr-defined]
        self.fields["reason"].help_text = "例：吸収合併、事業譲渡、重複して登録した相手方の統合"


class UndoRenameForm(UndoForm, OptimisticLockForm):
    """The form that undoes a renaming. Its lock keeps a second click from also undoing the previous renaming."""

    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput)
