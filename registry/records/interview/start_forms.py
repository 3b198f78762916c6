"""The forms of the interview's first two pages, which create the draft."""

from collections.abc import Sequence
from copy import deepcopy
from datetime import date

from django import forms
from django.forms.boundfield import BoundWidget
from django.http import QueryDict

from nerima_core.common.forms import WardForm
from nerima_core.organization.models import User
from nerima_core.web.interview import CHIPS
from registry.records.interview.script import pages
from registry.records.planning.forms import QuestionsForm, intentions
from registry.records.planning.procedures import Plan
from registry.records.sheets.forms.by_kind import FORMS
from registry.records.sheets.kinds import KINDS, OUT_OF_PURPOSE, OUTSOURCING, RecordKind

NEW_ACTIVITY = "activity"
_COMPANIONS = {"linkage": "outsourcing", "outsourcing": "linkage"}
_EXAMPLES = {
    "outsourcing": "通知書の印刷と封入、データ入力、窓口の受付、公の施設の指定管理",
    "linkage": "クラウドサービスの利用、金融機関へのオンライン照会",
    "out-of-purpose": "給付の対象者を決めるために、税の情報を参照する",
    "provision": "他の自治体や団体に名簿を送付する",
}


def options() -> list[tuple[str, str, str, str]]:
    """Code, what one plans to do, an example, and the name of the procedure."""
    return [
        *((code, words, _EXAMPLES[code], KINDS[code].short) for code, words in intentions()),
        (NEW_ACTIVITY, "個人情報を扱う業務を新たに始める", "新しい助成金の申請を受け付ける", "業務登録"),
    ]


class IntentionForm(WardForm):
    """何をしますか."""

    kind = forms.MultipleChoiceField(
        label="予定していること",
        choices=lambda: [option[:2] for option in options()],
        widget=forms.CheckboxSelectMultiple,
    )


class BusinessForm(QuestionsForm):
    """業務と目的 of a draft that does not exist yet."""

    title = forms.CharField(
        label="件名", max_length=200, required=False, help_text="空欄の場合は、業務の名称から付けます。"
    )

    def __init__(self, data: QueryDict | None, *, kinds: Sequence[RecordKind], actor: User, day: date) -> None:
        super().__init__(data, actor=actor, day=day)
        further = [(code, words) for code, words in intentions() if KINDS[code] not in kinds]
        self._companion = next((_COMPANIONS[kind.code] for kind in kinds if kind.code in _COMPANIONS), "")
        added = data.getlist("further_kinds") if data else []
        kinds = [KINDS[code] for code, _ in intentions() if KINDS[code] in kinds or code in added]
        self.kinds = list(kinds)
        kept = {"activity", "activity_name", "department", "makes_file", "title"}
        kept |= {"providing_activity"} if OUT_OF_PURPOSE in kinds else set()
        self.fields = {name: field for name, field in self.fields.items() if name in kept}
        self.fields["purpose"] = deepcopy(FORMS[kinds[0].code].base_fields["purpose"])
        self.fields["purpose"].required = True
        if OUTSOURCING in kinds:
            self.fields["title"].help_text = "空欄の場合は、後で入力する委託の件名になります。"
        if further:
            self.fields["further_kinds"] = forms.MultipleChoiceField(
                label="併せて行うこと",
                choices=further,
                required=False,
                widget=forms.CheckboxSelectMultiple,
            )
        self.fields["makes_file"].widget.attrs |= CHIPS
        for field in self.fields.values():
            field.label = str(field.label).split("\u3000")[-1]  # without its number in the questionnaire
        pages()[kinds[0].code][0].questions[-1].word(self["purpose"])

    @property
    def usual_companion(self) -> BoundWidget | None:
        """Return the tick for a 電算結合's 外部委託, or the reverse. These two are mostly filed together."""
        return next((tick for tick in self._further_ticks() if tick.data["value"] == self._companion), None)

    @property
    def rare_companions(self) -> list[BoundWidget]:
        return [tick for tick in self._further_ticks() if tick.data["value"] != self._companion]

    def _further_ticks(self) -> list[BoundWidget]:
        return self["further_kinds"].subwidgets if "further_kinds" in self.fields else []

    def clean(self) -> dict[str, object]:
        self.cleaned_data["kind"] = [kind.code for kind in self.kinds]
        return super().clean()

    def plan(self) -> Plan:
        unasked = dict.fromkeys(["uses_cloud", "connects", "uses_numbers", "providing_activity", "persons", "start"])
        self.cleaned_data = unasked | {"partner_name": ""} | self.cleaned_data
        return super().plan()
