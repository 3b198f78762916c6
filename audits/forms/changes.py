"""変更履歴の検索の入力欄; every box may stay empty."""

from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from audits.trail import registers
from common.forms import WardForm
from web.forms import day_box


class PeriodForm(WardForm):
    """期間: from a day to a day, both counted."""

    since = day_box("開始日", required=False)
    until = day_box("終了日", required=False)

    optional_notes = dict.fromkeys(["since", "until"], "")  # every box may stay empty: it need not be said at each

    def clean(self) -> dict[str, Any]:
        """The first day is not after the last."""
        given = super().clean()
        since, until = given.get("since"), given.get("until")
        if since and until and until < since:
            raise ValidationError({"until": "終了日には、開始日以後の日を入力してください。"})
        return given


class ChangeSearchForm(PeriodForm):
    """だれが、いつ、何の、どの欄を、どう変えたか."""

    q = forms.CharField(label="キーワード（対象・変更内容）", required=False, max_length=200)
    register = forms.ChoiceField(label="台帳", required=False)
    field = forms.CharField(label="変更項目", required=False, max_length=100, help_text="例：期間、所管課")
    who = forms.CharField(label="操作者", required=False, max_length=100)
    department = forms.CharField(label="操作者の所属", required=False, max_length=100)
    reason = forms.CharField(label="理由・取込みのファイル", required=False, max_length=200)
    # From links, not typed: one person whatever the name was then, one record.
    actor = forms.IntegerField(required=False, min_value=1, max_value=2**62, widget=forms.HiddenInput)
    record = forms.IntegerField(required=False, min_value=1, max_value=2**62, widget=forms.HiddenInput)

    field_order = ("q", "register", "field", "who", "department", "reason", "since", "until")
    optional_notes = dict.fromkeys(field_order, "")

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        offered = ["", *registers.REGISTERS]
        if (asked := self["register"].value()) in registers.tracked_models():  # a link may name a single model
            offered.append(asked)
        self.fields["register"].choices = [(one, registers.filter_label(one) if one else "すべて") for one in offered]

    def conditions(self) -> list[tuple[str, str]]:
        """What was asked, label and words, as a paper says it."""
        asked = [(self[name], self.cleaned_data[name]) for name in self.field_order if self.cleaned_data[name]]
        return [(str(box.label), _words(box.name, value)) for box, value in asked]


def _words(name: str, value: Any) -> str:
    if name == "register":
        return registers.filter_label(value)
    return str(ChangeSearchForm.base_fields[name].prepare_value(value))
