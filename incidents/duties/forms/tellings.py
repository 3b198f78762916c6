"""報告・通知先の入力欄."""

from datetime import date
from typing import Any

from django import forms

from common.validators import reason_text
from files.forms import CheckedFileField
from incidents.cases.forms.facts import day_box
from incidents.cases.stamps import stamp
from incidents.duties.services.tellings import TELLING_FIELDS
from incidents.keeping import LETTER
from incidents.models import Audience, Means, Telling
from web.forms import CaseForm, area

MOST_PERSONS = 999_999_999


class EditTellingForm(CaseForm):
    """報告・通知先の編集: all but the letter that went out."""

    audience = forms.ChoiceField(label="相手", choices=[("", "選択してください"), *Audience.choices])
    name = forms.CharField(
        label="相手の名称",
        required=False,
        max_length=80,
        help_text="例：文教委員会、臨時校長会。本人の氏名は入力しないでください。",
    )
    told_on = day_box(
        "報告・通知日", required=True, help_text="判明している範囲で入力します。例：令和3年12月3日、令和3年12月"
    )
    by_whom = forms.CharField(
        label="実施者",
        required=False,
        max_length=80,
        help_text="職名か課名（保育士Ａ、教育指導課長）。氏名は入力しないでください。",
    )
    means = forms.ChoiceField(label="方法", choices=[("", "（未入力）"), *Means.choices], required=False)
    persons = forms.IntegerField(
        label="通知した人数", required=False, min_value=1, max_value=MOST_PERSONS, help_text="本人などに通知した場合"
    )
    asked = forms.CharField(
        label="依頼事項",
        required=False,
        widget=area(2),
        validators=[reason_text],
        help_text="例：パスワードの変更",
    )
    note = forms.CharField(label="内容", required=False, widget=area(3), validators=[reason_text])
    lock = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, on: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.on = on

    @classmethod
    def of(cls, row: Telling) -> dict[str, Any]:
        """What the boxes show."""
        return {name: getattr(row, name) for name in TELLING_FIELDS} | {"lock": stamp(row)}

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        values = {name: given[name] for name in TELLING_FIELDS}
        return {"values": values, "on": self.on, "lock": given["lock"]}


class TellingForm(EditTellingForm):
    """報告・通知先の登録."""

    lock = None  # type: ignore[assignment]

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["letter"] = CheckedFileField(label="送付文書", purpose=LETTER, required=False)
        self.fields["letter"].help_text += "登録後は差し替えできません。"

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        values = {name: given[name] for name in TELLING_FIELDS}
        return {"values": values, "on": self.on, "letter": given["letter"]}
