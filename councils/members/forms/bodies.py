"""The forms that set up a body and the categories of its members."""

from typing import Any

from django import forms

from councils.meetings.forms.meetings import count_field
from councils.models import Body, BodyKind, Quorum, Restart
from councils.models.categories import categories
from nerima_core.web.forms import StepForm, date_field

_CHOOSE = [("", "選択してください")]
_RULE = ("session_restart", "consultation_restart", "quorum", "basis")


class BodyForm(StepForm):
    """A form for creating a council (審議体), with its rules for numbering and quorum and its current
    term of office.
    """

    name = forms.CharField(
        label="名称", max_length=120, help_text="条例や要綱のとおりに入力します。開催通知と会議要録に印刷されます。"
    )
    short_name = forms.CharField(label="略称", max_length=40, help_text="一覧に表示します。例：審議会、審査会")
    kind = forms.ChoiceField(label="種類", choices=BodyKind.choices)
    parent = forms.ModelChoiceField(
        label="親の審議体",
        queryset=Body.objects.exclude(kind=BodyKind.SUBCOMMITTEE),
        required=False,
        empty_label="なし",
    )
    office = forms.CharField(label="事務局", max_length=80, help_text="課の名称。開催通知の問合せ先になります。")
    session_restart = forms.ChoiceField(label="会議の回の数え方", choices=[*_CHOOSE, *Restart.choices])
    consultation_restart = forms.ChoiceField(label="諮問番号の数え方", choices=[*_CHOOSE, *Restart.choices])
    quorum = forms.ChoiceField(label="定足数", choices=[*_CHOOSE, *Quorum.choices])
    basis = forms.CharField(label="根拠", max_length=300, required=False, help_text="条例や要綱の名称と条項")
    omits_letters = forms.BooleanField(label="諮問書と答申書を使用しない", required=False)
    term_number = count_field("現在の期", least=1)
    starts_on = date_field("期の開始日", required=False)
    ends_on = date_field("期の終了日", required=False)
    optional_notes = {"parent": "小委員会のときは必須", "term_number": "期ごとに数えるときは必須"}

    def clean(self) -> dict[str, Any]:
        """Require the number of the council's current term of office if its dates are given or numbering
        is per term.
        """
        super().clean()
        given = self.cleaned_data
        by_term = Restart.TERM in (given.get("session_restart"), given.get("consultation_restart"))
        needs_term = by_term or given.get("starts_on") or given.get("ends_on")
        if needs_term and not given.get("term_number") and "term_number" not in self.errors:
            self.add_error("term_number", "現在が第何期かを、数字で入力してください。")
        return given

    def arguments(self) -> dict[str, Any]:
        given = super().arguments()
        rule = {name: given.pop(name) for name in _RULE}
        return given | {"rule": rule}


class CategoriesForm(StepForm):
    """A form for renaming and retiring member categories, and for adding one."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.known = categories()
        for place, (code, row) in enumerate(self.known.items(), 1):
            self.fields[f"name_{code}"] = forms.CharField(label=f"区分{place}", max_length=40, initial=row.name)
        self.fields["added"] = forms.CharField(
            label="追加する区分", max_length=40, required=False, help_text="例：臨時委員"
        )
        self.fields["retired"] = forms.MultipleChoiceField(
            label="今後は使用しない区分",
            choices=[(code, row.name) for code, row in self.known.items()],
            initial=[code for code, row in self.known.items() if not row.is_offered],
            widget=forms.CheckboxSelectMultiple,
            required=False,
            help_text="委嘱の選択肢に表示しません。登録済みの委員の区分は変わりません。",
        )

    def arguments(self) -> dict[str, Any]:
        given = self.cleaned_data
        return {
            "edits": {code: (given[f"name_{code}"], code not in given["retired"]) for code in self.known},
            "added": [given["added"]] if given["added"] else [],
        }
