"""業務登録の入力らん, in the order of domain §1.4."""

from datetime import date, timedelta
from typing import Any

from django import forms
from django.utils import timezone

from nerima_core.common.business_number import validate_business_number, with_example_lazy
from nerima_core.common.forms import ProjectModelForm
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.wareki import format_date
from nerima_core.organization import rules
from nerima_core.organization.models import Department, Role, User
from nerima_core.organization.models.departments import successors_on
from nerima_core.printing.printable_forms import PrintedTextForm
from nerima_core.web.forms import ECHO, StepForm, textarea_widget
from registry.activities.collecting import FormEntry
from registry.activities.custom_fields.forms import add_custom_fields
from registry.activities.kinds import ItemKind
from registry.activities.models import ActivityVersion, Collection, FiledVersion
from registry.activities.numbering import next_number
from registry.activities.purpose_notices.forms import NoticeFields
from registry.activities.services import EDITABLE, REQUIRED_TO_SUBMIT
from registry.filing.checkbox_explanations import Explanation, clean_explanations
from registry.filing.procedure import transitions
from registry.filing.procedure.forms import AbolitionForm, DatedForm, add_change_date_field, answer_field, day_field
from registry.filing.states import FilingStatus
from registry.filing.timeline import lasting, timeline_of

NUMBER = {"class": "num-in"}
NUMBER_HELP = with_example_lazy("例：1309-14。未定の場合は空欄で構いません。")
YES_NO = [("True", "あり"), ("False", "なし")]


def checked_number(text: str) -> str:
    """業務登録番号 in any spelling, kept as typed; blanks alone are no number. ValidationError when it is none."""
    if not text.strip():
        return ""
    validate_business_number(text)
    return text


class ActivityForm(PrintedTextForm, ProjectModelForm):
    """業務登録の内容: what a department fills in."""

    needed = frozenset(REQUIRED_TO_SUBMIT)
    optional_notes = {
        "number_as_printed": "登録時までに",
        "collection_note": "「本人以外から」の場合は、収集先を入力します。",
    }

    item_kinds = forms.MultipleChoiceField(
        label="記録項目の種別",
        choices=ItemKind.choices,
        widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes-v"}),
        required=False,
    )
    collected_from = forms.MultipleChoiceField(
        label="収集の方法", choices=Collection.choices, widget=forms.CheckboxSelectMultiple, required=False
    )
    has_sensitive = answer_field("要配慮個人情報", YES_NO, "病歴、犯罪の経歴など、法第2条第3項の情報を含むかどうか")
    has_deceased = answer_field(
        "死者に関する情報", YES_NO, "令和5年4月1日から、死者に関する情報は法の個人情報に含まれません。"
    )

    class Meta:
        model = ActivityVersion
        fields = EDITABLE
        labels = {"number_as_printed": "業務登録番号"}
        widgets = {
            "number_as_printed": forms.TextInput(attrs=NUMBER),
            "purpose": textarea_widget(4),
            "subjects": textarea_widget(3),
            "items": textarea_widget(4),
            "started_on": forms.TextInput(attrs=ECHO),
        }
        help_texts = {
            "number_as_printed": NUMBER_HELP,
            "name": "例：児童生徒指導上の課題対応に関する業務",
            "purpose": "個人情報を取り扱う目的を入力します。",
            "persons": "例：1,234人、約1,200人、900〜1,100人、1,000人以上、不明",
            "subjects": localize_lazy("誰の情報を取り扱うかを入力します。例：区立中学校に在籍する生徒およびその保護者"),
            "items": "種別ごとの具体的な項目。例：氏名、住所、生年月日",
            "media": "例：電子計算組織、文書",
            "started_on": "H12.4、平成12年4月1日、2000/4 のいずれでも構いません。日が不明の場合は月までとします。",
        }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        add_custom_fields(self)
        numbered = self.instance.activity_id and self.instance.activity.number
        if numbered and not self.instance.has_other_number:
            # A business keeps the number that it was given (domain §1.3).
            self.fields["number_as_printed"].disabled = True
            self.fields["number_as_printed"].help_text = "登録した番号は変更できません。"

    def clean_number_as_printed(self) -> str:
        """Any of the four spellings."""
        return checked_number(self.cleaned_data["number_as_printed"])

    def clean(self) -> dict[str, Any]:
        clean_explanations(self, [Explanation("collection_note", {"collected_from": Collection.values})])
        return super().clean()


class EditActivityForm(ActivityForm):
    """業務登録の編集: with the count of saves that the page was opened at."""

    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["lock"].initial = self.instance.lock
        add_change_date_field(self, self.instance)


class CreateActivityForm(ActivityForm):
    """業務登録の起案: with the department."""

    department = forms.ModelChoiceField(label="所管課", queryset=Department.objects.none(), empty_label=None)

    field_order = [*EDITABLE[:3], "department"]

    def __init__(self, *args: Any, actor: User, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        sections = Department.objects.sections().as_of(timezone.localdate()).select_related("parent")
        self.fields["department"].queryset = rules.permitted(sections, actor, "create_activity")
        self.fields["department"].empty_label = "選択してください" if Role.OFFICE in actor.roles_today else None


def _later_starts(lead: FiledVersion, *files: FiledVersion) -> str:
    return "".join(
        f"{timeline_of(file).title(file)}は、保有を始める{format_date(held_from)}より前には効力を生じません。"
        for file in files
        if (held_from := transitions.own_start(file, lead))
    )


class FilingRegistrationForm(DatedForm):
    """登録 of a whole filing: from when it holds, the number where it has none, and the publication of its files."""

    on = day_field("効力発生日", "例：R4.4.1。変更の場合、現在の内容はこの日の前日まで有効です。")
    registered_on = day_field("登録年月日", "空欄の場合は、効力発生日と同じ日になります。", required=False)
    number = forms.CharField(
        label="業務登録番号",
        max_length=40,
        required=False,
        widget=forms.TextInput(attrs=NUMBER),
        help_text=NUMBER_HELP,
        strip=False,
    )
    heir = forms.ModelChoiceField(None, label="引き継ぐ課", help_text="起案した課は、組織改正による分割の対象です。")
    route = forms.ChoiceField(
        label="記録票の終了の手続区分", required=False, widget=forms.RadioSelect(attrs={"class": "boxes-v"})
    )
    publish = forms.BooleanField(
        label="効力が生じていれば、個人情報ファイル簿に本日付けで反映する",
        required=False,
        initial=True,
        help_text="掲載の要否に従い、公表、修正または消除を記録します。公表した事実は取り消せません。"
        "効力発生日が明日以後の場合は、その日に要対応に表示します。",
    )
    reason = forms.CharField(label="登録の理由", required=False, widget=textarea_widget(2))

    RARE = ("registered_on", "reason")  # which the page folds away
    field_order = ["number"]
    optional_notes = {"number": "未定の場合は空欄"}

    def __init__(self, *args: Any, version: Any, parts: Any = None, **kwargs: Any) -> None:
        self.parts = parts or transitions.parts_of(version)
        if version.status == FilingStatus.SUBMITTED and self.parts[0].status != version.status:
            self.parts = [version]
        lead, today = self.parts[0], timezone.localdate()
        super().__init__(*args, version=lead, **kwargs)
        is_activity = isinstance(lead, ActivityVersion)
        firsts = [lasting(timeline_of(one).line(one))[0].valid_from for one in self.parts if one.replaces_id]
        self.initial["on"] = max([today, *(day + timedelta(days=1) for day in firsts)])
        wanted = timeline_of(lead).wanted_day(lead)
        if wanted and (lead.replaces_id or wanted >= timeline_of(lead).filed_on(lead)):
            self.initial["on"] = wanted
            self.fields["on"].help_text = "所管課が入力した日を表示しています。別の日にもできます。"
        self.fields["on"].help_text = f"{self.fields['on'].help_text}{_later_starts(*self.parts)}"
        if records := transitions.records_ending_with(lead):
            routes = timeline_of(records[0]).routes_of_ends(records)
            self.fields["route"].choices, self.initial["route"] = list(routes.items()), next(iter(routes))
        if not records or len(routes) < 2:
            del self.fields["route"]
        if not is_activity or lead.ends_on or lead.number_as_printed or lead.activity.number:
            del self.fields["number"]
        elif proposed := next_number(lead.department):
            self.initial["number"] = proposed
            self.fields["number"].help_text = "つぎの空き番号を表示しています。別の番号や空欄にもできます。"
        heirs = successors_on(lead.department, date.max) if is_activity and not lead.replaces_id else []
        self.fields["heir"].queryset = Department.objects.filter(pk__in=[one.pk for one in heirs])
        if len(heirs) < 2:
            del self.fields["heir"]
        if is_activity and len(self.parts) == 1:
            del self.fields["publish"]
        if lead.ends_on:
            self.fields["on"].label = "廃止の日（この日から廃止）"
            self.fields["on"].help_text = "この日から効力を失います。"
            del self.fields["registered_on"]

    def clean_number(self) -> str:
        """Any of the four spellings."""
        return checked_number(self.cleaned_data["number"])


class NumberForm(StepForm):
    """業務登録番号の付番."""

    number = forms.CharField(
        label="業務登録番号",
        max_length=40,
        widget=forms.TextInput(attrs=NUMBER),
        validators=[validate_business_number],
    )

    @staticmethod
    def of(version: ActivityVersion) -> dict[str, str]:
        """The next one."""
        return {"number": next_number(version.department)}


class AbolishActivityForm(AbolitionForm):
    """業務の廃止: from which day, why, and whether the files that only this activity uses are kept."""

    on = day_field("廃止年月日（この日から廃止）", "3月31日まで行う業務は、4月1日です。例：R5.4.1")

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        registers = transitions.REGISTERS.values()
        names = [name for register in registers for name in register.names_used_only_by(self.version)]
        if names:
            self.fields["keeps_files"] = forms.TypedChoiceField(
                label=f"ファイル{''.join(f'「{name}」' for name in names)}は、廃止の後も保有しますか",
                choices=[("False", "保有しない"), ("True", "保存期間などのため、保有を続ける")],
                coerce=lambda answer: answer == "True",
                widget=forms.RadioSelect,
                help_text="保有を続けるファイルは、登録と公表が続きます。保有を終えるときに、ファイルを廃止します。",
            )


NOTICE = tuple(NoticeFields.base_fields)


class CollectingFormLine(NoticeFields):
    """帳票の一行."""

    pk = forms.IntegerField(widget=forms.HiddenInput, required=False)
    name = forms.CharField(label="帳票の名称", max_length=200, required=False)
    edition = forms.CharField(label="版", max_length=60, required=False, help_text="例：令和4年4月版")
    items = forms.CharField(
        label="記録項目", required=False, widget=textarea_widget(2), help_text="例：氏名、住所、生年月日"
    )
    remove = forms.BooleanField(label="この帳票の使用を中止", required=False)

    optional_notes = {"name": "帳票を登録する行では必須"}

    def clean(self) -> dict[str, Any]:
        """A line with anything in it has a name."""
        given = self.cleaned_data
        is_used = any(given.get(key) for key in ("edition", "items", "pk", *NOTICE))
        if is_used and not given.get("name") and not given.get("remove"):
            self.add_error("name", "帳票の名称を入力してください。")
        return given

    def entry(self) -> FormEntry | None:
        """The service's argument; None for a line left empty."""
        given = dict(self.cleaned_data)
        given["notice"] = tuple(given.pop(name, "") for name in NOTICE)
        return FormEntry(**given) if given.get("name") or given.get("pk") else None


NEW_LINES = 3
CollectingForms = forms.formset_factory(CollectingFormLine, extra=NEW_LINES, max_num=60, absolute_max=60)
