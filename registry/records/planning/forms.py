"""Forms of the procedure finder (必要な手続を調べる): its questions, and the confirmation that creates the proposal."""

from datetime import date
from typing import Any

from django import forms
from django.db.models import F, QuerySet

from nerima_core.common.fields import PartialDateFormField
from nerima_core.common.forms import ProjectForm
from nerima_core.common.municipality import localize, localize_lazy
from nerima_core.organization import features, rules
from nerima_core.organization.models import Department, User
from nerima_core.web.forms import ECHO
from nerima_core.web.inline_section_creation import may_add
from registry.activities.models import ActivityVersion
from registry.records.models import ProvisionVersion
from registry.records.planning.procedures import PERSONS, UNKNOWN, Plan, band_for
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION, RecordKind

INTENTIONS = {
    OUTSOURCING.code: "個人情報を扱う業務を事業者に委託する",
    LINKAGE.code: "外部のシステムと回線で接続する",
    OUT_OF_PURPOSE.code: "他の業務で集めた個人情報を利用する",
    PROVISION.code: localize_lazy("区の外部や他の実施機関に個人情報を提供する"),
}
SAME_ACTIVITY = "同じ業務の中での利用は目的外利用に該当しません。他の業務を選択してください。"


def intention_choices() -> list[tuple[str, str]]:
    """Return the choices for "what do you plan to do?": one for each record kind whose feature is switched on."""
    return [(code, str(words)) for code, words in INTENTIONS.items() if features.is_on(code)]


class ActivityField(forms.ModelChoiceField):
    """A choice of activity (業務), labelled with its number and department."""

    def label_from_instance(self, obj: Any) -> str:
        """Return a label with the activity's name, number and department:
        「軽自動車税に関する業務（0701-02　収納課）」.
        """
        number = obj.activity.number if obj.valid_from else "登録前"
        return f"{obj.name}（{'　'.join(filter(None, (number, obj.department.name)))}）"


class OwnActivityField(ActivityField):
    """A choice among the department's own activities, plus a "new activity" option that cleans to None."""

    NEW = "new"

    def offer(self, rows: QuerySet) -> None:
        """Set the choices to `rows` plus "new activity".

        If `rows` is empty, omit the blank choice so that one is selected.
        """
        self.queryset = rows
        choices = [*((row.pk, self.label_from_instance(row)) for row in rows), (self.NEW, "新しい業務（未登録）")]
        self.widget.choices = [("", "選択してください"), *choices] if len(choices) > 1 else choices

    def clean(self, value: Any) -> Any:
        """Return the chosen ActivityVersion, or None for "new activity"."""
        return None if value == self.NEW else super().clean(value)


def _yes_or_no(label: str, help_text: str = "") -> forms.TypedChoiceField:
    return forms.TypedChoiceField(
        label=label,
        choices=[("yes", "はい"), ("no", "いいえ")],
        coerce=lambda value: value == "yes",
        widget=forms.RadioSelect,
        help_text=help_text,
        error_messages={"required": "「はい」か「いいえ」を選択してください。"},
    )


def _yes_no_or_unknown(label: Any, help_text: str) -> forms.TypedChoiceField:
    """Return a yes/no/unknown radio field that cleans to True, False, or None for unknown (不明) or no answer."""
    return forms.TypedChoiceField(
        label=label,
        choices=[("yes", "はい"), ("no", "いいえ"), ("unknown", "不明")],
        coerce={"yes": True, "no": False}.get,
        empty_value=None,
        required=False,
        widget=forms.RadioSelect,
        help_text=help_text,
    )


class QuestionsForm(ProjectForm):
    """The procedure finder's questionnaire about what a department plans to do."""

    kind = forms.MultipleChoiceField(
        label="1　予定していることは何ですか",
        choices=intention_choices,
        required=False,
        widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes-v"}),
    )
    uses_cloud = _yes_no_or_unknown(
        "2　クラウドサービスに個人情報を保存しますか",
        "Webの申込フォーム、アプリ、オンラインストレージなど、事業者のサーバーで動くサービスです。",
    )
    connects = _yes_no_or_unknown(
        localize_lazy("3　区のシステムや端末と外部との間で、個人情報を回線で送受信しますか"),
        "インターネット、LGWAN、専用回線のいずれも含みます。",
    )
    partner_name = forms.CharField(
        label="相手方の名称",
        required=False,
        max_length=200,
        widget=forms.TextInput(attrs={"list": "partners"}),
        help_text="委託先、接続先または提供先です。台帳にない相手方も入力できます。未定の場合は空欄にします。",
    )
    providing_activity = ActivityField(
        label="個人情報を保有している業務", queryset=None, required=False, empty_label="記録票で入力する"
    )
    activity = OwnActivityField(
        label="4　どの業務で行いますか", queryset=None, error_messages={"required": "業務を選択してください。"}
    )
    activity_name = forms.CharField(label="新しい業務の名称", required=False, max_length=200)
    department: Any = forms.ModelChoiceField(label="所管課", queryset=None, required=False, empty_label=None)
    makes_file = _yes_or_no("5　個人を検索できる名簿やデータベースを新たに作成しますか", "紙の台帳も含みます。")
    uses_numbers = _yes_or_no("6　個人番号（マイナンバー）を取り扱いますか")
    headcount = forms.IntegerField(
        label="7　対象となる人は何人の見込みですか",
        required=False,
        min_value=0,
        max_value=999_999_999,
        widget=forms.NumberInput(attrs={"class": "w-date"}),
        help_text="例：350000",
    )
    persons = forms.ChoiceField(
        label="人数の規模",
        choices=[(code, band.label) for code, band in PERSONS.items()],
        required=False,
        widget=forms.RadioSelect(attrs={"class": "boxes-v"}),
    )
    start = PartialDateFormField(
        label="8　開始予定日",
        required=False,
        widget=forms.TextInput(attrs=ECHO),
        help_text="例：R9.4.1、令和9年4月。日が未定の場合は月まで入力します。",
    )

    needed = frozenset({"activity_name", "department"})
    optional_notes = {
        "kind": "複数選択可",
        "uses_cloud": "",
        "connects": "",
        "headcount": "5か6が「はい」の場合",
        "persons": "7の人数が分からない場合",
        "start": "提出期限の計算に使用します",
    }

    def __init__(self, *args: Any, actor: User, day: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        sections = Department.objects.sections().as_of(day).select_related("parent")
        own = rules.permitted(sections, actor, "create_proposal")
        self.departments = list(own)
        rows = ActivityVersion.objects.select_related("activity", "department__parent").order_by(
            F("activity__number").asc(nulls_last=True), "pk"
        )
        fields: dict[str, Any] = self.fields
        fields["providing_activity"].queryset = rows.as_of(day)
        fields["activity"].offer(rows.nameable(day).filter(department__in=self.departments))
        fields["department"].queryset = own
        if len(self.departments) == 1 and not may_add(actor):
            del self.fields["department"]

    def clean(self) -> dict[str, Any]:
        """Validate the answers together, rejecting early what a later step of the proposal would reject."""
        given = self.cleaned_data
        if "activity" in given and given["activity"] is None:
            if given.get("activity_name") == "":
                self.add_error("activity_name", "新しい業務の名称を入力してください。")
            if "department" in given and given["department"] is None:
                self.add_error("department", "所管課を選択してください。")
        kinds = given.get("kind", [])
        if (
            OUT_OF_PURPOSE.code in kinds
            and given.get("activity")
            and given["activity"] == given.get("providing_activity")
        ):
            self.add_error("providing_activity", SAME_ACTIVITY)
        if PROVISION.code in kinds and ProvisionVersion(partner_name=given.get("partner_name", "")).partner_is_open:
            self.add_error(
                "partner_name", "外部提供の相手方は「未定」にできません。名称を入力するか、空欄にしてください。"
            )
        if LINKAGE.code in kinds and given.get("connects") is False:
            self.add_error(
                "connects", f"1で「{INTENTIONS[LINKAGE.code]}」を選択しています。どちらかの回答を修正してください。"
            )
        self._validate_persons(given)
        return given

    def _validate_persons(self, given: dict[str, Any]) -> None:
        band = PERSONS.get(given.get("persons", ""), UNKNOWN)
        if given.get("headcount") is not None:
            if band not in (UNKNOWN, band_for(given["headcount"])):
                self.add_error("headcount", f"選択した規模（{band.label}）と合いません。どちらかを修正してください。")
        elif (given.get("makes_file") or given.get("uses_numbers")) and given.get("persons") == "":
            self.add_error(
                "persons", "人数を入力するか、規模を選択してください。分からない場合は「未定」を選択します。"
            )

    def plan(self) -> Plan:
        """Return the validated answers as a Plan."""
        given = self.cleaned_data
        implied = {OUTSOURCING.code: given["uses_cloud"], LINKAGE.code: given["connects"]}
        activity, codes = given["activity"], {*given["kind"], *(code for code, is_so in implied.items() if is_so)}
        headcount = given["headcount"]
        return Plan(
            department=activity.department if activity else given.get("department") or self.departments[0],
            kinds=[KINDS[code] for code, _ in intention_choices() if code in codes],
            activity=activity,
            activity_name=activity.name if activity else given["activity_name"],
            partner_name=given["partner_name"] if codes - {OUT_OF_PURPOSE.code} else "",
            providing_activity=given["providing_activity"] if OUT_OF_PURPOSE.code in codes else None,
            makes_file=given["makes_file"],
            uses_numbers=given["uses_numbers"],
            persons=PERSONS.get(given["persons"], UNKNOWN) if headcount is None else band_for(headcount),
            headcount=headcount,
            uses_cloud=given["uses_cloud"],
            connects=given["connects"],
            start=given["start"],
        )

    def reason_for(self, kind: RecordKind) -> str:
        """Return the text that explains which of the user's answers means that a record of `kind` must be filed."""
        if kind.code in self.cleaned_data["kind"]:
            return f"{INTENTIONS[kind.code]}ため"
        if kind is LINKAGE:
            return "外部と個人情報を回線で送受信するため"
        return localize(
            "クラウドサービスの事業者に個人情報を預けるため。"
            "事業者が個人情報を取り扱わない契約の場合は、要否を情報公開課に確認してください。"
        )


class StartProposalForm(ProjectForm):
    """The confirmation form that asks for the title of the proposal to create from the questionnaire."""

    title = forms.CharField(label="件名", max_length=200)
