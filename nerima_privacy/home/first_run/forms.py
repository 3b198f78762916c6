"""The form with the eight initial setup questions."""

from collections.abc import Mapping

from django import forms

from disclosures.models.policies import STATUTORY_DAYS
from nerima_core.common.forms import ProjectForm
from nerima_core.dispatches.models import Mode
from nerima_privacy.home.first_run.answers import COUNCILS, DUTIES, Answers

_KINDS = {"区": "特別区", "市": "市", "町": "町", "村": "村", "都道府県": "都道府県"}
_USUAL = ["files", "requests", "incidents", "activities", "report"]


def _one_of(label: str, choices: Mapping[str, str], initial: str = "") -> forms.ChoiceField:
    widget = forms.RadioSelect(attrs={"class": "chips"})
    return forms.ChoiceField(label=label, choices=list(choices.items()), initial=initial, widget=widget)


class QuestionsForm(ProjectForm):
    name = forms.CharField(label="自治体の名称", max_length=40)
    kind = _one_of("自治体の種類", _KINDS)
    office = forms.CharField(label="担当する課の名称", max_length=40)
    officers = _one_of("担当者の人数", {"one": "1人", "few": "2～4人", "many": "5人以上"})
    approval = _one_of("決裁の方法", {Mode.RECORDED: "紙や文書管理システム", Mode.IN_APPLICATION: "このシステム"})
    duties = forms.MultipleChoiceField(
        label="扱う事務",
        choices=[(code, label) for code, (label, _) in DUTIES.items()],
        initial=_USUAL,
        widget=forms.CheckboxSelectMultiple(attrs={"class": "chips"}),
    )
    council = _one_of("審議会の有無", {code: label for code, (label, _) in COUNCILS.items()})
    term = _one_of(
        "決定の期限", {"unknown": "未確認", "act": f"法のとおり{STATUTORY_DAYS}日", "shorter": "条例で短縮"}, "unknown"
    )
    days = forms.IntegerField(label="条例の日数", required=False, widget=forms.TextInput, localize=True)

    def clean(self) -> None:
        given = self.cleaned_data
        if (kind := given.get("kind")) and (name := given.get("name")) and not name.endswith(tuple(kind)):
            self.add_error("name", f"名称の末尾が、種類（{_KINDS[kind]}）と異なります。名称か種類を改めてください。")
        if given.get("term") != "shorter":
            if given.pop("days", None) is not None:
                self.add_error("days", "日数を入力したときは、「条例で短縮」を選択してください。")
        elif "days" in given and not 0 < (given["days"] or 0) < STATUTORY_DAYS:
            self.add_error("days", f"条例の日数を、1～{STATUTORY_DAYS - 1}の数字で入力してください。")

    def answers(self) -> Answers:
        """Return the answers to the initial setup questions that are valid so far.

        An unbound form gives the initial `name` and the default `duties`.
        """
        if not self.is_bound:
            return Answers(name=self.initial.get("name", ""), duties=_USUAL)
        self.is_valid()
        return Answers(**self.cleaned_data)
