"""個人情報ファイルの入力らん, in the order of the 単票 (domain §3.2)."""

from typing import Any

from django import forms
from django.utils import timezone

from nerima_core.common.forms import ProjectModelForm
from nerima_core.organization import rules
from nerima_core.organization.feature_fields import hide_links
from nerima_core.organization.models import Department, Role, User
from nerima_core.printing.printable_forms import PrintedTextForm
from nerima_core.web.forms import ECHO, textarea_widget
from registry.activities.custom_fields.forms import add_custom_fields
from registry.activities.models import ActivityVersion
from registry.file_register.activity_lines import ActivityLinesField, as_lines
from registry.file_register.kinds import EXCLUSION_CHOICES, FileKind, WithheldPart
from registry.file_register.models import PersonalFileVersion
from registry.file_register.services.drafting import EDITABLE
from registry.file_register.services.steps import required_on
from registry.filing.checkbox_explanations import Explanation, clean_explanations
from registry.filing.procedure.forms import add_change_date_field, answer_field

_YES_NO = [("True", "含む"), ("False", "含まない")]
_HAS = [("True", "有"), ("False", "無")]
_EXPLANATIONS = [
    Explanation("withholding_reason", {"is_withheld": [True], "withheld_parts": WithheldPart.values}),
    Explanation("published_items", {"withheld_parts": [WithheldPart.ITEMS]}),
]

SECTIONS: list[tuple[str, list[str]]] = [
    (
        "ファイルの内容",
        ["name", "activities", "organ_name", "section_name", "purpose", "items", "scope", "held_from", "starts_on"],
    ),
    (
        "収集、要配慮個人情報および提供先",
        ["collection_method", "has_sensitive", "has_ordinance_sensitive", "recipients"],
    ),
    ("請求の受付と種別", ["request_office", "special_procedure", "kind", "has_manual_twin"]),
    (
        "行政機関等匿名加工情報",
        ["invites_proposals", "proposal_office", "anonymised_summary", "anonymised_office", "anonymised_period"],
    ),
    ("備考", ["remarks"]),
    (
        "掲載の要否",
        ["exclusions", "is_withheld", "withheld_parts", "published_items", "withholding_reason"],
    ),
]


def _ticks(label: str, choices: list[tuple[str, str]], help_text: str = "") -> forms.MultipleChoiceField:
    return forms.MultipleChoiceField(
        label=label,
        choices=choices,
        widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes-v"}),
        required=False,
        help_text=help_text,
    )


class PersonalFileForm(PrintedTextForm, ProjectModelForm):
    """個人情報ファイルの内容: what a department fills in."""

    optional_notes = {
        "has_manual_twin": "電算処理ファイルの場合のみ",
        "withholding_reason": "掲載または記載しないときに必要です",
        "published_items": "記録項目の一部を記載しない場合のみ",
    }

    activities = ActivityLinesField()
    has_sensitive = answer_field("要配慮個人情報", _YES_NO, "病歴、犯罪の経歴など、法第2条第3項の情報を含むかどうか")
    has_manual_twin = answer_field(
        "令第21条第7項に該当するファイル",
        _HAS,
        "利用目的と記録範囲が、この電算処理ファイルの範囲内の紙のファイルがあるか",
    )
    invites_proposals = answer_field("行政機関等匿名加工情報の提案の募集", [("True", "該当"), ("False", "非該当")])
    kind = forms.ChoiceField(
        label="個人情報ファイルの種別",
        choices=[("", "未記入"), *FileKind.choices],
        widget=forms.RadioSelect(attrs={"class": "boxes-v"}),
        required=False,
    )
    exclusions = _ticks(
        "掲載しないファイルの事由",
        EXCLUSION_CHOICES,
        "該当する事由を選択すると、個人情報ファイル簿に掲載しません。",
    )
    withheld_parts = _ticks("記載しない事項（法第75条第3項）", WithheldPart.choices)

    class Meta:
        model = PersonalFileVersion
        fields = EDITABLE
        widgets = {
            "purpose": textarea_widget(4),
            "items": textarea_widget(4),
            "scope": textarea_widget(3),
            "collection_method": textarea_widget(2),
            "recipients": textarea_widget(2),
            "request_office": textarea_widget(2),
            "special_procedure": textarea_widget(2),
            "proposal_office": textarea_widget(2),
            "anonymised_summary": textarea_widget(2),
            "anonymised_office": textarea_widget(2),
            "remarks": textarea_widget(2),
            "published_items": textarea_widget(3),
            "withholding_reason": textarea_widget(2),
            "held_from": forms.TextInput(attrs=ECHO),
        }
        help_texts = {
            "items": "番号を付けて入力します。例：1氏名、2住所、3生年月日",
            "scope": "誰の、いつからの情報を記録しているかを入力します。",
            "collection_method": "例：本人からの届出、他の実施機関からの提供",
            "recipients": "経常的に提供する先。ない場合は空欄（単票には「―」と印刷します）",
            "has_ordinance_sensitive": "条例に定めがある場合のみ使用します（法第60条第5項）。",
            "published_items": "公表する単票には、ここに入力した項目のみを印刷します。",
            "held_from": "H12.4、平成12年4月1日、2000/4 のいずれでも構いません。",
        }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.needed = frozenset(required_on(timezone.localdate()))
        add_custom_fields(self)
        if self.instance.pk and self.instance.valid_from is None:
            self.fields["activities"].unregistered = self.instance.department.activity_versions.all()
        if self.instance.pk:
            self.fields["activities"].initial = "\n".join(as_lines(self.instance.activities))
        hide_links(self, "activities")

    def clean(self) -> dict[str, Any]:
        """A reason wherever something is kept out of the register, and the items that are published instead."""
        given = super().clean()
        parts = given.get("withheld_parts", [])
        if (given.get("is_withheld") or parts) and not given.get("withholding_reason", "").strip():
            self.add_error("withholding_reason", "掲載または記載しないときは、その理由を入力してください。")
        if WithheldPart.ITEMS in parts and not given.get("published_items", "").strip():
            self.add_error("published_items", "記録項目の一部を記載しないときは、公表する記録項目を入力してください。")
        clean_explanations(self, _EXPLANATIONS)
        return given


class EditPersonalFileForm(PersonalFileForm):
    """個人情報ファイルの編集: with the count of saves that the page was opened at."""

    lock = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["lock"].initial = self.instance.lock
        add_change_date_field(self, self.instance)


class CreatePersonalFileForm(PersonalFileForm):
    """個人情報ファイルの起案: with the department."""

    department = forms.ModelChoiceField(label="所管課", queryset=Department.objects.none(), empty_label=None)

    def __init__(self, *args: Any, actor: User, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["activities"].unregistered = rules.permitted(
            ActivityVersion.objects.all(), actor, "view_activityversion"
        )
        sections = Department.objects.sections().as_of(timezone.localdate()).select_related("parent")
        self.fields["department"].queryset = rules.permitted(sections, actor, "create_personal_file")
        self.fields["department"].empty_label = "選択してください" if Role.OFFICE in actor.roles_today else None
