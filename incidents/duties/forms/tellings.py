"""報告・通知先の入力欄."""

from typing import Any

from django import forms

from incidents.cases.forms.facts import day_box
from incidents.cases.responsible_parties import possible_notifiers
from incidents.duties.services.tellings import TELLING_FIELDS
from incidents.keeping import LETTER
from incidents.models import ActorKind, Audience, Incident, Means, Reach, Telling
from incidents.models.tellings import MAKERS, ReportKind
from nerima_core.common.explicit_answers import question
from nerima_core.files.forms import CheckedFileField
from nerima_core.web.forms import TwoColumnForm, textarea_field

MOST_PERSONS = 999_999_999
_UNCOUNTED = "uncounted"
_OTHER_WORD = "other"


class EditTellingForm(TwoColumnForm):
    """報告・通知先の編集: all but the letter that went out."""

    audience = forms.ChoiceField(label="相手", choices=[("", "選択してください"), *Audience.choices])
    name = forms.CharField(
        label="相手の名称",
        required=False,
        max_length=80,
        help_text="例：文教委員会、臨時校長会。本人の氏名は入力しないでください。",
    )
    commission = forms.ChoiceField(
        label="個人情報保護委員会への報告",
        choices=[("", "該当しない"), *ReportKind.choices, (_OTHER_WORD, "その他の報告・連絡")],
        required=False,
        help_text="相手が国の場合に選択します。",
    )
    told_on = day_box(
        "報告・通知日", required=True, help_text="判明している範囲で入力します。例：令和3年12月3日、令和3年12月"
    )
    made_by = question("実施主体", MAKERS, required=False)
    by_whom = forms.CharField(
        label="実施者",
        required=False,
        max_length=80,
        help_text="職名か課名（保育士Ａ、教育指導課長）。氏名は入力しないでください。",
    )
    means = forms.ChoiceField(label="方法", choices=[("", "（未入力）"), *Means.choices], required=False)
    persons = forms.IntegerField(
        label="人数", required=False, min_value=1, max_value=MOST_PERSONS, help_text="通知した人数、または不達の人数"
    )
    reach = forms.ChoiceField(
        label="本人通知の区分",
        choices=[*Reach.choices, ("", "数えない（通知文の行は、発出時の区分で数える）")],
        required=False,
        help_text="相手が本人で、概要、項目、原因、二次被害などを伝えた場合に、人数を数えます。謝罪のみの連絡とホームページへの掲載は数えません。"
        "発出した通知文は、改めて登録しません。",
    )
    asked = textarea_field("依頼事項", 2, required=False, help_text="例：パスワードの変更")
    note = textarea_field("内容", required=False)

    def __init__(self, *args: Any, incident: Incident, is_of_paper: bool = False, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if is_of_paper:
            for name in ("audience", "commission", "told_on", "means"):
                del self.fields[name]
        names_contractor = bool(incident.outsourcing_id or incident.partner_id)
        makers = possible_notifiers(incident.actor, names_contractor=names_contractor)
        if stored := self.initial.get("made_by"):  # it can be put right after the 発生元 was
            makers = [*makers, ActorKind.WARD, stored]
        if makers:
            self.fields["made_by"].choices = [(kind, label) for kind, label in MAKERS.items() if kind in makers]
        else:
            del self.fields["made_by"]

    @classmethod
    def of(cls, row: Telling) -> dict[str, Any]:
        """What the boxes show."""
        commission = row.report_kind or (_OTHER_WORD if row.is_commission else "")
        shown = {name: getattr(row, name) for name in (*TELLING_FIELDS, "reach", "made_by")}
        return shown | {"commission": commission}

    def _values(self) -> dict[str, Any]:
        values = {name: self.cleaned_data[name] for name in (*TELLING_FIELDS, "reach") if name in self.fields}
        if self.cleaned_data.get("made_by"):
            values["made_by"] = self.cleaned_data["made_by"]
        if "commission" not in self.fields:
            return values
        chosen = self.cleaned_data["commission"]
        return values | {"is_commission": bool(chosen), "report_kind": "" if chosen == _OTHER_WORD else chosen}

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return {"values": self._values()}


class TellingForm(EditTellingForm):
    """報告・通知先の登録."""

    optional_notes = {"persons": "不達のときは必須", "reach": "本人の人数を入力するときは必須"}

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["letter"] = CheckedFileField(label="送付文書", purpose=LETTER, required=False)
        self.fields["letter"].help_text += "登録後は差し替えできません。"
        self.fields["reach"].choices = [("", "選択してください"), *Reach.choices, (_UNCOUNTED, "数えない")]
        if "made_by" in self.fields:
            self.fields["made_by"].required = True

    def clean_reach(self) -> str:
        given = self.cleaned_data
        counts_persons = given.get("audience") == Audience.PERSONS and given.get("persons")
        if counts_persons and not given["reach"]:
            raise forms.ValidationError("通知できたのか、届かなかったのかを、本人通知の区分で選択してください。")
        return "" if given["reach"] == _UNCOUNTED else given["reach"]

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return super().arguments() | {"letter": self.cleaned_data["letter"]}
