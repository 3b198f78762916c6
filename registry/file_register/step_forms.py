"""手続の入力らん: what each step of the procedure asks."""

from datetime import date
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.db.models import F

from nerima_core.common import persons
from nerima_core.organization.models import Department
from nerima_core.web.forms import StepForm, textarea_widget
from registry.activities.models import Activity, ActivityVersion
from registry.file_register.kinds import PublicRegister
from registry.file_register.models import PersonalFileVersion, PublicEntry
from registry.file_register.services.renaming import names_of, successors
from registry.filing.procedure.forms import AbolitionForm, ReasonForm, day_field


class AbolishPersonalFileForm(AbolitionForm):
    """個人情報ファイルの廃止: from when the ward no longer holds it."""

    on = day_field("廃止日（この日から廃止）", "保有しなくなった最初の日。例：R4.4.1")


class RenameSectionForm(StepForm):
    """所管課の名称を改める: the department that took over, its names, from when."""

    department = forms.ModelChoiceField(label="改正後の所管課", queryset=Department.objects.none(), empty_label=None)
    section_fields = ()  # only a successor can be chosen
    on = day_field("効力発生日", "組織改正の日。例：R5.4.1")
    organ_name = forms.CharField(
        label="行政機関等の名称",
        max_length=100,
        required=False,
        help_text="空欄のときは、選択した所管課のものになります。",
    )
    section_name = forms.CharField(
        label="組織の名称",
        max_length=200,
        required=False,
        help_text="単票に記載する改正後の名称。空欄のときは、選択した所管課の名称になります。",
    )
    reason = forms.CharField(label="理由", widget=textarea_widget(2), help_text="例：令和5年4月1日の組織改正のため")

    optional_notes = {"organ_name": "任意", "section_name": "任意"}

    def __init__(self, *args: Any, version: PersonalFileVersion, today: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        after = successors(version, today)
        self.fields["department"].queryset = Department.objects.filter(pk__in=[one.pk for one in after])
        if after:
            self.initial["on"] = after[0].valid_from
        if len(after) == 1:
            self.initial |= names_of(after[0]) | {"department": after[0].pk}
        else:
            # After a split nobody but the person knows which; a name filled in for one would stay for the other.
            self.fields["department"].empty_label = "所管課を選択してください"


class CountPersonsForm(StepForm):
    """本人の数の記入."""

    text = forms.CharField(
        label="本人の数",
        max_length=60,
        widget=forms.TextInput(attrs={"class": "w-date"}),
        help_text="例：1,234人、約1,200人、900〜1,100人、1,000人未満、不明",
    )
    counted_on = day_field("調査日", "例：R4.3.31")
    note = forms.CharField(label="算定方法・注記", max_length=200, required=False)

    def clean_text(self) -> str:
        """Any spelling of common.persons."""
        try:
            return persons.parse(self.cleaned_data["text"]).text
        except persons.PersonsTextError as error:
            raise ValidationError(str(error)) from error


class CorrectCountForm(CountPersonsForm):
    """本人の数の訂正: the figure, its day and its note."""

    reason = forms.CharField(label="訂正の理由", widget=textarea_widget(3))


class PublishEntryForm(StepForm):
    """個人情報ファイル簿への掲載."""

    register = forms.ChoiceField(label="帳簿", choices=PublicRegister.choices, widget=forms.RadioSelect)
    on = day_field("公表日", "公表した日。例：R5.4.1")
    confirmed = forms.BooleanField(label="掲載の要否と異なることを確認の上、公表した", required=False)
    reason = forms.CharField(
        label="掲載の要否と異なる公表の理由",
        required=False,
        widget=textarea_widget(2),
        help_text="掲載の要否のとおりの場合は、確認欄の選択と理由は不要です。",
    )

    optional_notes = {"confirmed": "異なる場合のみ", "reason": "異なる場合のみ"}

    def __init__(self, *args: Any, follows_rule: bool = False, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if follows_rule and not self.is_bound:  # a refusal of another register or day brings them back
            del self.fields["confirmed"], self.fields["reason"]


class CorrectEntryForm(StepForm):
    """個人情報ファイル簿の修正."""

    on = day_field("修正日", "修正した日。例：R5.4.1")


class RemoveEntryForm(ReasonForm):
    """個人情報ファイル簿からの消除."""

    on = day_field("消除日", "消除した日。例：R5.4.1")

    field_order = ["on", "reason"]


class CorrectEntryDaysForm(ReasonForm):
    """公表日・修正日・消除日の訂正: the days of one entry, as far as it has them."""

    published_on = day_field("公表日", "例：R5.4.1")
    corrected_on = day_field("修正日", "最終修正日")
    removed_on = day_field("消除日", "消除していない場合は、空欄にします。")

    field_order = ["published_on", "corrected_on", "removed_on", "reason"]
    optional_notes = {"removed_on": "消除した場合のみ"}

    def __init__(self, *args: Any, entry: PublicEntry, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        days = {name: getattr(entry, name) for name in ("published_on", "corrected_on", "removed_on")}
        self.initial |= days
        self.fields["removed_on"].required = False
        if entry.corrected_on is None:
            del self.fields["corrected_on"]


class LinkActivityForm(StepForm):
    """個人情報ファイルと業務の関連付け: those of the file's own department stand first."""

    activity = forms.TypedChoiceField(label="ファイルを利用する業務", coerce=lambda key: Activity.objects.get(pk=key))

    def __init__(self, *args: Any, version: PersonalFileVersion, today: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        own, others = [], []
        rows = ActivityVersion.objects.nameable(today).exclude(valid_from=None)
        rows = rows.order_by(F("activity__number").asc(nulls_last=True), "name")
        for key, number, name, department in rows.values_list("activity", "activity__number", "name", "department"):
            (own if department == version.department_id else others).append((key, f"{number or ''}　{name}".strip()))
        groups = [(version.department.full_name, own), ("他の課", others)]
        self.fields["activity"].choices = [("", "選択してください"), *(group for group in groups if group[1])]
