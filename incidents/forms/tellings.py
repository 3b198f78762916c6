"""だれに知らせたかの入力らん."""

from datetime import date
from typing import Any

from django import forms

from common.validators import reason_text
from files.forms import CheckedFileField
from incidents.forms.facts import day_box
from incidents.keeping import LETTER
from incidents.models import Audience, Means, Telling
from incidents.services.tellings import TELLING_FIELDS
from incidents.stamps import stamp
from web.forms import CaseForm, area

MOST_PERSONS = 999_999_999


class EditTellingForm(CaseForm):
    """知らせの編集: all but the letter that went out."""

    audience = forms.ChoiceField(label="相手", choices=[("", "選んでください"), *Audience.choices])
    name = forms.CharField(
        label="相手の名称",
        required=False,
        max_length=80,
        help_text="例：文教委員会、臨時校長会。本人の氏名は書きません。",
    )
    told_on = day_box("知らせた日", required=True, help_text="分かるところまで。例：令和3年12月3日、令和3年12月")
    by_whom = forms.CharField(
        label="だれが",
        required=False,
        max_length=80,
        help_text="職名か課名（保育士Ａ、教育指導課長）。氏名は書きません。",
    )
    means = forms.ChoiceField(label="方法", choices=[("", "（未記入）"), *Means.choices], required=False)
    persons = forms.IntegerField(
        label="知らせた人数", required=False, min_value=1, max_value=MOST_PERSONS, help_text="本人などに知らせたとき"
    )
    asked = forms.CharField(
        label="相手に求めたこと",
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
    """知らせの記入."""

    lock = None  # type: ignore[assignment]

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["letter"] = CheckedFileField(label="送った文書", purpose=LETTER, required=False)
        self.fields["letter"].help_text += "あとから取りかえることはできません。"

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        values = {name: given[name] for name in TELLING_FIELDS}
        return {"values": values, "on": self.on, "letter": given["letter"]}
