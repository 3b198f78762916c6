"""記録票の入力らんの部分: what several kinds of records ask alike."""

from collections.abc import Iterable
from typing import Any

from django import forms
from django.db.models import Q

from nerima_core.common.inclusive_end_dates import last_day_text
from nerima_core.common.wareki import format_date
from nerima_core.web.forms import textarea_widget
from registry.activities.kinds import ItemKind
from registry.records.models import Criterion, Ground, Outsourcing, OutsourcingVersion, UseForm
from registry.records.sheets.kinds import is_judged_by_act, kind_of
from registry.records.sheets.legal_grounds import (
    EXAMPLES,
    TO_THE_ASSEMBLY,
    families_by_body,
    families_of_kind,
    number_family,
)
from registry.records.sheets.regimes import CRITERIA_CLOSED

BOTH_PERIODS = "期間と「以降継続」はどちらか一方のみ入力してください。"
PERIOD_NOTES = {
    "period_from": "期間を定める場合は必須",
    "period_to": "期間を定める場合は必須",
    "continues_from": "期間を定めない場合は必須",
}
PERIOD_HELP = {
    "period_to": "この日を含みます。",
    "continues_from": "末日を定めない場合は、期間の初日・末日を空欄にして、この欄のみ入力します。",
}
PARTNER_HELP = {
    "partner_name": "台帳にない名称は、受理されると相手方の台帳に登録されます。"
    "未定の場合は「未定（…により決定する。）」と入力します。",
    "volume": "例：約20,000件、900〜1,100人",
    "continuing_clause": "次年度以降も継続する場合。例：次年度以降も、同様に行う。",
    "onward_partners": "相手方から更に別の者に渡る場合",
    "ground_documents": "発出元、文書番号、日付などを、受領した文書のとおりに入力します。",
}


class GroupedBoxes(forms.CheckboxSelectMultiple):
    """The grounds' tick boxes with examples, numbered through so that a link to the first one leads somewhere."""

    option_template_name = "records/_ground.html"

    def optgroups(self, name: str, value: Any, attrs: Any = None) -> list[Any]:
        """Django's groups with the ids of a list without groups."""
        groups = super().optgroups(name, value, attrs)
        options = [option for _, group, _ in groups for option in group]
        for number, option in enumerate(options):
            option["example"] = EXAMPLES.get(option["value"], "")
            if "id" in option["attrs"]:
                option["attrs"]["id"] = f"{(attrs or {}).get('id', f'id_{name}')}_{number}"
        return groups


class OutsourcingField(forms.CharField):
    """外部委託のらん: some words of one that has been in force; cleans to an Outsourcing or None.

    They are typed, because a ward has hundreds a year. The words may be of the subject, the department and the number
    of the business; whoever's own words they all are is taken before one that only holds them.
    """

    NAMED, MOST = 3, 100
    ASKED = 200  # characters that the database is asked for: each word is a condition, and a whole page may be pasted

    def prepare_value(self, value: Any) -> Any:
        """What was typed, or the words of the one that was chosen."""
        if not isinstance(value, int):
            return value
        return _words(OutsourcingVersion.objects.filter(outsourcing=value).order_by("valid_from", "pk").last())

    def clean(self, value: Any) -> Outsourcing | None:
        """The one that is meant; ValidationError where there is none, or another one beside it."""
        words = super().clean(value).split()
        if not words:
            return None
        rows = OutsourcingVersion.objects.filter(valid_from__isnull=False).order_by("-valid_from", "-pk")
        for word in " ".join(words)[: self.ASKED].split():
            inside = Q(subject__icontains=word) | Q(department_name__icontains=word)
            rows = rows.filter(inside | Q(activity_number__startswith=word))
        newest = {row.outsourcing_id: row for row in reversed(rows.select_related("outsourcing")[: self.MOST])}
        found = [row for row in newest.values() if words in (row.subject.split(), _words(row).split())]
        found = found or list(newest.values())
        if not found:
            raise forms.ValidationError("該当する外部委託が台帳にありません。件名を確認してください。")
        if len(found) > 1:
            some = "／".join(_words(row) for row in found[: self.NAMED])
            raise forms.ValidationError(
                f"該当する外部委託が複数あります。所管課または業務登録番号も続けて入力してください。例：{some}"
            )
        return found[0].outsourcing


def _words(row: OutsourcingVersion) -> str:
    return "　".join(filter(None, (row.subject, row.department_name, row.activity_number)))


class CriterionField(forms.ModelChoiceField):
    """類型を選ぶらん: the rows of the criteria."""

    def __init__(self, **kwargs: Any) -> None:
        super().__init__(Criterion.objects.all(), empty_label="選択してください", required=False, **kwargs)

    def label_from_instance(self, obj: Any) -> str:
        """「類型1　あらかじめ収集された情報により…」."""
        until = f"（{last_day_text(obj.valid_to)}まで）" if obj.valid_to else ""
        return f"類型{obj.number}{until}　{obj.wording[:60]}"


class PeriodForm(forms.ModelForm):
    """期間: two lines of which one is written."""

    def clean(self) -> dict[str, Any]:
        """期間 and 以降継続 exclude each other, also on a draft (the school's sheet of 2022 had both)."""
        cleaned = super().clean()
        filled = [name for name in ("period_from", "period_to") if name in cleaned and not cleaned[name].is_blank]
        continues = cleaned.get("continues_from")
        if filled and continues is not None and not continues.is_blank:
            self.add_error(filled[0], BOTH_PERIODS)
            self.add_error("continues_from", BOTH_PERIODS)
        return cleaned


class GroundsForm(forms.ModelForm):
    """種別・根拠・形態: the boxes of both regimes, those that hold for this record first."""

    kinds = forms.MultipleChoiceField(
        label="保有個人情報の記録の種別", choices=ItemKind.choices, widget=forms.CheckboxSelectMultiple, required=False
    )
    grounds = forms.MultipleChoiceField(label="根拠", widget=GroupedBoxes, required=False)
    use_forms = forms.MultipleChoiceField(
        label="形態", choices=UseForm.choices, widget=forms.CheckboxSelectMultiple, required=False
    )
    criterion = CriterionField(label="類型")

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        kind = kind_of(self.instance)
        for name in ("kinds", "grounds", "use_forms"):
            self.fields[name].label = kind.label_of(name)
        current = self._current_grounds()
        former = [(f"{format_date(CRITERIA_CLOSED)}より前の根拠（旧条例）", _choices(Ground))]
        self.fields["grounds"].choices = current + former if is_judged_by_act(self.instance) else former + current
        self.fields["criterion"].queryset = Criterion.objects.filter(scope=kind.criterion_scope)

    def _current_grounds(self) -> list[tuple[str, list[tuple[str, str]]]]:
        """Those that apply first. 法第69条 and what is ticked stay, so that a draft can always be saved and mended."""
        record, groups = self.instance, []
        everything, ticked = families_of_kind(record), {*record.grounds}
        if self.is_bound:
            ticked |= {*self.fields["grounds"].widget.value_from_datadict(self.data, self.files, "grounds")}
        applying = families_by_body(record) if record.proposal.department_id else everything
        kept = [family for family in [*everything, TO_THE_ASSEMBLY] if ticked & {*family.grounds}]
        offered: set[str] = set()
        for family in [*applying, everything[0], number_family(record), *kept]:
            if grounds := [ground for ground in family.grounds if ground not in offered]:
                title = (
                    f"{format_date(CRITERIA_CLOSED)}からの根拠（法第69条）" if family == everything[0] else family.title
                )
                groups.append((title, _choices(grounds)))
                offered |= {*grounds}
        return groups

    def values(self) -> dict[str, Any]:
        """The service's `values`: the figures of the 類型 chosen, as the sheet prints them."""
        values = {name: self.cleaned_data[name] for name in self._meta.fields if name != "criterion"}
        return values | criterion_figures(self.cleaned_data["criterion"])


def _choices(grounds: Iterable[Any]) -> list[tuple[str, str]]:
    return [(ground.value, str(ground.label)) for ground in grounds]


def criterion_figures(criterion: Criterion | None) -> dict[str, int | None]:
    """Return the two fields in which a sheet stores the chosen 類型."""
    if criterion is None:
        return {"criterion_article": None, "criterion_type": None}
    return {"criterion_article": criterion.article, "criterion_type": criterion.number}


GROUND_NOTES = {
    "applied_on": "事前一括承認基準の場合",
    "criterion": "事前一括承認基準の場合",
    "ground_law": "法令等、番号法第19条、議会の定めの場合は必須",
    "ground_reason": "法第69条第2項第2号から第4号までの場合は必須",
}
GROUND_HELP = {
    "number_data": "いずれも、番号法の根拠でなければ利用・提供できません。",
    "applied_on": "この日から効力が生じます。審議会には事後に報告します。",
    "ground_reason": "相当の理由または特別の理由があると判断した根拠を入力します。",
}
GROUND_WIDGETS = {"ground_reason": textarea_widget(3)}


def with_criterion(names: Iterable[str]) -> list[str]:
    """The fields of a form: the 類型 is chosen as one row, not typed as two figures."""
    return ["criterion" if name == "criterion_type" else name for name in names if name != "criterion_article"]
