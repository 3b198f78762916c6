"""事務の入力らん: the 事務 itself, its end, its figures, and the yearly look."""

import re
import unicodedata
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils import timezone

from incidents.cases.forms.registered import OneActivityField, RegisteredField
from nerima_core.common.business_number import with_example_lazy
from nerima_core.common.explicit_answers import yes_or_no
from nerima_core.common.validators import reason_text
from nerima_core.common.values import listed
from nerima_core.organization import rules
from nerima_core.organization.feature_fields import hide_links
from nerima_core.organization.models import Department, User
from nerima_core.web.forms import TwoColumnForm, TwoColumnLockForm, date_field, textarea_field, textarea_widget
from oversight.assessments.models import AssessedWork, Exemption
from oversight.assessments.models.choices import NetworkUse
from oversight.assessments.services.works import END_FIELDS, WORK_FIELDS
from registry.file_register.models import PersonalFile

MOST_PERSONS = 999_999_999
_LONGEST_NAME = 80  # as WorkDepartment.name


class FilesField(forms.CharField):
    """個人情報ファイル, a line each; cleans to the files of the register."""

    def __init__(self, **kwargs: Any) -> None:
        super().__init__(widget=textarea_widget(3), required=False, validators=[reason_text], **kwargs)
        self.one = RegisteredField("personal_file", label="個人情報ファイル", of_what="名称")

    def clean(self, value: Any) -> Any:
        """The files, each once; ValidationError for a line that means none, or several."""
        found = [self.one.clean(line) for line in super().clean(value).splitlines() if line.strip()]
        return list({file.pk: file for file in found}.values())

    def prepare_value(self, value: Any) -> Any:
        """The lines of the files that stand."""
        if not isinstance(value, list):
            return value
        return "\n".join(self.one.prepare_value(file) for file in value)


class AssessedWorkForm(TwoColumnForm):
    """事務."""

    VALUES = WORK_FIELDS
    name = forms.CharField(
        label="事務の名称", max_length=200, help_text="評価書に記載する名称。例：予防接種に関する事務"
    )
    activity = OneActivityField(
        label="業務登録", help_text=with_example_lazy("業務登録番号または業務の名称。例：1309-14")
    )
    files = FilesField(
        label="特定個人情報ファイル",
        help_text="台帳にある個人情報ファイルの名称。1行に1つ。名称の一部でも指定できます。",
    )
    held_from = date_field(
        "ファイルの保有開始日",
        required=False,
        help_text="今後保有する場合に入力します。評価書はこの日より前に公表します。",
    )
    exemption = forms.ChoiceField(
        label="評価の対象外", required=False, choices=[("", "対象外ではない"), *Exemption.choices]
    )

    number = forms.CharField(
        label="評価書番号", required=False, max_length=20, help_text="評価計画管理書の番号。例：12"
    )
    legal_basis = forms.CharField(label="法令上の根拠", required=False, max_length=300)
    systems = forms.CharField(label="システムの名称", required=False, max_length=300)
    network_use = forms.ChoiceField(label="情報連携", required=False, choices=[("", "未入力"), *NetworkUse.choices])

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        hide_links(self, "activity", "files")

    def clean_number(self) -> str:
        """「第１２号」 and 「No.12」 are 12."""
        number = unicodedata.normalize("NFKC", self.cleaned_data["number"])
        plain = re.fullmatch(r"(?:第|No\.?)?\s*0*([0-9]+)\s*号?", number, re.IGNORECASE)
        return plain[1] if plain else number


def _figure(label: str, help_text: str) -> forms.IntegerField:
    box = forms.NumberInput(attrs={"class": "w-date"})
    return forms.IntegerField(
        label=label, required=False, min_value=0, max_value=MOST_PERSONS, help_text=help_text, widget=box
    )


class FiguresForm(TwoColumnForm):
    """The two figures of the しきい値判断."""

    persons = _figure("対象人数（人）", "事務のすべての特定個人情報ファイルに記録されている本人の数")
    handlers = _figure("取扱者数（人）", "特定個人情報ファイルを取り扱う職員と委託先の従業者の数")


class RegisterWorkForm(FiguresForm, AssessedWorkForm):
    """事務の登録."""

    department = forms.ModelChoiceField(label="所管課", queryset=Department.objects.none(), empty_label=None)
    field_order = ("department", "name", "persons", "handlers")
    optional_notes = dict.fromkeys(("persons", "handlers"), "本日時点の数または見込み")

    def __init__(self, *args: Any, actor: User, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        sections = Department.objects.sections().as_of(timezone.localdate()).select_related("parent")
        mine = rules.permitted(sections, actor, "register_assessed_work")
        self.fields["department"].queryset = mine
        if mine.count() > 1:  # nobody registers for the first department of the list by mistake
            self.fields["department"].empty_label = "選択してください"
        self.fields["department"].label_from_instance = lambda department: department.full_name


class EditWorkForm(AssessedWorkForm, TwoColumnLockForm):
    """事務の編集; the office names all departments."""

    departments = textarea_field("所管課", 2, help_text="連名の順に、改行か「、」で区切ります。")
    field_order = ("name", "departments")

    def __init__(self, *args: Any, for_office: bool, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not for_office:
            del self.fields["departments"]

    @classmethod
    def of(cls, work: AssessedWork) -> dict[str, Any]:
        """What the boxes show."""
        files = PersonalFile.objects.filter(pk__in=work.files.standing().values("file"))
        return super().of(work) | {
            "departments": "\n".join(share.name for share in work.departments.standing()),
            "files": list(files.order_by("pk")),
        }

    def clean_departments(self) -> list[str]:
        """The names, each once."""
        names = [name for line in self.cleaned_data["departments"].splitlines() for name in listed(line)]
        if long := next((name for name in names if len(name) > _LONGEST_NAME), None):
            raise ValidationError(f"課の名称は{_LONGEST_NAME}文字以内で入力してください（「{long[:20]}…」）。")
        return list(dict.fromkeys(names))


class EndWorkForm(TwoColumnLockForm):
    """事務の終わり."""

    VALUES = END_FIELDS

    ended_on = date_field("事務の終了日", required=False)
    end_notified_on = date_field(
        "終了を委員会へ通知した日", required=False, help_text="個人情報保護委員会へ（規則第16条）"
    )
    unpublished_on = date_field(
        "評価書の公表の終了日", required=False, help_text="事務の終了後、少なくとも3年間は公表します。"
    )


class CountWorkForm(FiguresForm):
    """人数の記入."""

    optional_notes = dict.fromkeys(("persons", "handlers"), "少なくとも一方は必須")
    field_order = ("counted_on",)

    counted_on = date_field("基準日", initial=timezone.localdate)
    note = forms.CharField(label="算定方法・注記", max_length=200, required=False)


class LookForm(TwoColumnForm):
    """年1回の見直し."""

    looked_on = date_field("見直した日", initial=timezone.localdate)
    needs_correction = yes_or_no("見直しの結果", yes="評価書の修正が必要", no="修正は不要")
    note = textarea_field("変更点", required=False, help_text="修正が必要な場合は、必ず入力します。")
