"""事故の入力らん: the report of a department, and what is completed later."""

from collections.abc import Collection
from dataclasses import replace
from typing import Any

from django import forms
from django.utils import timezone

from incidents.cases import sharing
from incidents.cases.forms.contractors import add_company_field
from incidents.cases.forms.counts import CountField
from incidents.cases.forms.date_corrections import MovedDaysForm
from incidents.cases.forms.facts import OPEN_QUESTIONS, UNKNOWN, IncidentForm, past_day_box
from incidents.cases.forms.first_contact import FirstContactForm
from incidents.cases.forms.items import ANSWER, ItemsForm
from incidents.cases.organs import added_from_other_organ, organ_of
from incidents.cases.services.reporting import EDITABLE
from incidents.models import ActorKind, Incident, Recovery
from incidents.models.incidents import HARMS
from incidents.public_explanation.rewording_field import add_rewording_checkbox
from incidents.public_explanation.text_suggestions import explained_facts
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.validators import long_text
from nerima_core.common.wareki import PartialDate, Precision
from nerima_core.organization import rules
from nerima_core.organization.models import Department, User
from nerima_core.web.conditional_forms import AskingRadios, AskingSelect, ConditionalForm, Group
from nerima_core.web.forms import Section, textarea_field
from nerima_core.web.inline_section_creation import may_add
from registry.records.contracts.forms.companies import COMPANY
from registry.records.models import OutsourcingVersion

_WHOSE = "発生元が「{}」です。委託先の事故は、発生元を変更してください。それ以外は、外部委託を空欄にしてください。"
_FOR_OFFICE = ("office_knew_on", "reported_on", "departments", "is_one_holder")
_UNDER_CONTRACT = (ActorKind.CONTRACTOR, ActorKind.OPERATOR, ActorKind.SUBCONTRACTOR)
_RADIO_ROWS = ("has_special_care", "has_my_number", "risks_property", "is_wrongful")
# The report fits one screen, so its hints are shorter than those of the same fields elsewhere.
_SHORT_HINTS = {
    "title": "",
    "occurred_on": "年月のみ、期間、「不明」も可",
    "noticed_on": localize_lazy("区または委託先などが最初に知った日"),
    "department_knew_on": "連絡を受けた日。報告期限の1日目です。",
    "summary": "国への報告にも記載します。氏名や内部のメモは入力しません。",
    "persons": "",
    "persons_certainty": "",
    "data_items": "",
    "has_my_number": "個人番号（マイナンバー）",
    "risks_property": "カード番号の不正利用など",
    "is_wrongful": "盗難、不正アクセス、不正な持出し",
    "cause": "国への報告にも記載します。氏名や内部のメモは入力しません。",
    **dict.fromkeys(HARMS, ""),
}
_HARM_NOTES = {"leakage": "外部に出た", "loss": "失われた", "damage": "使えなくなった"}


def _check_contract(contract: object, actor: str | None) -> None:
    """With 区直営 beside a contract, the 速報 would say that there is no contractor."""
    if contract and actor in (ActorKind.WARD, ActorKind.RECIPIENT):
        raise forms.ValidationError(_WHOSE.format(ActorKind(actor).label))


class ReportIncidentForm(FirstContactForm, IncidentForm, ConditionalForm):
    """事故の報告 on one screen. incidents/report_incident.html places each field and group by its name."""

    SECTIONS = (
        (
            "詳細（二次被害、暗号化、関係する業務など）",
            (
                "secondary_damage", "secondary_damage_note", "identifiability", "is_encrypted", "loss_record_kept",
                "cause_certainty", "partner", "activity", "personal_file",
            ),
        ),
    )  # fmt: skip
    GROUPS = (
        ("outside", "", ("department_knew_on", "actor_note")),
        ("contract", "", ("outsourcing", COMPANY)),
        ("provision", "", ("provision",)),
        ("payment", "", ("payment_means",)),
        ("recovery", "", ("recovery_note",)),
        ("contact", "", ("told_means", "told_on", "told_persons", "told_by")),
    )

    department = forms.ModelChoiceField(label="報告する課", queryset=Department.objects.none(), empty_label=None)
    field_order = (
        "department", "title", "kind", "actor", "department_knew_on", "outsourcing", "occurred_on", "noticed_on",
        "summary", "persons", "persons_certainty", "data_items", *HARMS, *_RADIO_ROWS, "payment_means", "cause",
        "cause_code", "channel", "recipient", "recovery", "persons_told", "recovery_note", "told_means", "told_on",
        "told_persons", "told_by",
    )  # fmt: skip

    def __init__(self, *args: Any, actor: User, may_accept: bool = False, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.add_count_fields()
        if may_accept:
            self.fields["accept"] = forms.BooleanField(label="報告と同時に受け付ける", required=False, initial=True)
            self.fields["department"].help_text = "同じ実施機関の他の課は、報告の後に「所管の追加」で加えます。"
        self.only_department: Department | None = None
        self._offer_departments(actor)
        self.order_fields(self.field_order)  # the contract is added after the declared fields
        add_company_field(self)
        self.fields["noticed_on"].required = True
        self._fit_one_screen()
        self._reveal_follow_ups()

    def _offer_departments(self, actor: User) -> None:
        sections = Department.objects.sections().as_of(timezone.localdate()).select_related("parent")
        mine = rules.permitted(sections, actor, "report_incident")
        field = self.fields["department"]
        field.queryset = mine
        field.label_from_instance = lambda department: department.full_name
        self.fields["outsourcing"].offer(OutsourcingVersion.owned_by(mine.values("pk")))
        first = list(mine[:2])
        if len(first) > 1:  # nobody reports for the first department of the list by mistake
            field.empty_label = "選択してください"
        elif first and not may_add(actor) and (not self.is_bound or self.data.get("department") == str(first[0].pk)):
            self.only_department = first[0]
            self.initial["department"] = first[0].pk
            field.widget = forms.HiddenInput()

    def _fit_one_screen(self) -> None:
        for name, hint in _SHORT_HINTS.items():
            self.fields[name].help_text = hint
        for name in _RADIO_ROWS:
            _label, yes, no = OPEN_QUESTIONS[name]
            self.fields[name].widget = AskingRadios(attrs={"class": "boxes choice-cards"})
            self.fields[name].choices = [("yes", yes), ("no", no), (UNKNOWN, "未確認")]
        for name in ("cause", "data_items"):
            self.fields[name].widget.attrs["rows"] = 1
        # Their headings say that they are optional.
        unmarked = ("cause", "cause_code", "channel", "recipient", "recovery", "persons_told", *_RADIO_ROWS)
        self.optional_notes = self.optional_notes | dict.fromkeys(unmarked, "") | _HARM_NOTES

    def _reveal_follow_ups(self) -> None:
        for name in ("actor", "recovery"):
            self.fields[name].widget = AskingSelect(choices=self.fields[name].choices)
        self.reveal("actor", "outside", [*_UNDER_CONTRACT, ActorKind.RECIPIENT])
        self.reveal("actor", "contract", _UNDER_CONTRACT)
        self.reveal("actor", "provision", [ActorKind.RECIPIENT])
        self.reveal("risks_property", "payment", ["yes"])
        self.reveal("recovery", "recovery", Recovery.values)
        self.reveal("persons_told", "contact", [value for value, _ in self.fields["persons_told"].choices if value])

    @property
    def groups(self) -> dict[str, Group]:
        return {group.key: group for group in self.asked_groups}

    @property
    def sections(self) -> list[Section]:
        """What was typed or copied is not sent unseen."""
        return [
            replace(section, is_open=section.is_open or any(field.value() for field in section.fields))
            for section in super().sections
        ]

    def clean_outsourcing(self) -> Any:
        _check_contract(self.cleaned_data["outsourcing"], self.cleaned_data.get("actor"))
        return self.cleaned_data["outsourcing"]

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        return {
            "department": given["department"],
            "values": self.values(),
            "figures": given["quantities"],
            "handled": given["handled"],
            "accept": given.get("accept", False),
            "telling": self.telling(),
        }


class EditIncidentForm(MovedDaysForm, ItemsForm, IncidentForm):
    """事故の編集; the office names all departments, and when it knew and reported."""

    opens_all = True

    office_knew_on = past_day_box(localize_lazy("情報公開課が知った日"))
    reported_on = past_day_box(
        localize_lazy("区の外へ報告した日"), help_text="議会の委員会など。速報・確報の送付日は自動で入ります。"
    )
    departments = textarea_field(
        "所管",
        2,
        help_text="連名の順に、改行か「、」で区切ります。役割は課名の後に入力します。"
        "例：福祉部高齢社会対策課（指導監督）、健康推進課（委託元）。省略時は「発生」です。",
    )
    is_one_holder = forms.BooleanField(
        label="追加する課の実施機関の保有個人情報は、対象に含まれない", required=False, widget=forms.HiddenInput
    )
    receivers = CountField("受け取った相手の数")
    finder = textarea_field("発見者", 2, required=False)
    media = textarea_field("媒体", 2, required=False)
    remarks = textarea_field("その他参考となる事項", 2, required=False, validators=[long_text])
    lock = forms.IntegerField(widget=forms.HiddenInput)
    field_order = (
        "title", "kind", "actor", "departments", "is_one_holder", "occurred_on", "noticed_on", "department_knew_on",
        "office_knew_on", "reported_on", "summary", "persons",
    )  # fmt: skip

    def __init__(self, *args: Any, for_office: bool, incident: Incident, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.incident = incident
        self.other_department: Department | None = None
        self.add_count_fields(incident.quantities.filter(is_removed=False))
        self.order_fields(self.field_order)
        self.ask_item_change(incident, "data_items")
        self.fields["outsourcing"].offer(OutsourcingVersion.owned_by([incident.department_id]))
        add_company_field(self, incident)
        if not for_office:
            for name in _FOR_OFFICE:
                del self.fields[name]
        self.ask_moved_days(incident)
        add_rewording_checkbox(self, incident, "内容、原因などの文", after="summary")

    @classmethod
    def of(cls, incident: Incident) -> dict[str, Any]:
        """What the boxes show."""
        shown = {name: getattr(incident, name) for name in (*EDITABLE, "lock")}
        words = {True: "yes", False: "no", None: ""}
        for name in OPEN_QUESTIONS:
            shown[name] = words[shown[name]]
        return shown | {"departments": sharing.written(incident.departments.filter(is_removed=False))}

    def clean_outsourcing(self) -> Any:
        """A stored pair stays."""
        contract, actor = self.cleaned_data["outsourcing"], self.cleaned_data.get("actor")
        if (contract, actor) != (self.incident.outsourcing, self.incident.actor):
            _check_contract(contract, actor)
        return contract

    def clean_departments(self) -> list[sharing.Shared]:
        """The departments with their parts, each once."""
        try:
            return sharing.parse(self.cleaned_data["departments"])
        except ValueError as refusal:
            raise forms.ValidationError(str(refusal)) from None

    def clean_is_one_holder(self) -> bool:
        """Another 実施機関 owes its own reports, so its persons must not be added to these."""
        is_confirmed: bool = self.cleaned_data["is_one_holder"]
        if not is_confirmed:
            self.other_department = added_from_other_organ(self.incident, self.cleaned_data.get("departments", []))
        if self.other_department:
            self.fields["is_one_holder"].widget = forms.CheckboxInput()
            self.add_error(
                "departments",
                f"{self.other_department.name}は、別の実施機関（{organ_of(self.other_department)}）の課です。"
                "報告と本人への通知は実施機関ごとに行うため、この事故には加えず、「別の事故として登録」を押してください。",
            )
        return is_confirmed

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        return {
            "values": self.values(),
            "figures": given.get("quantities"),
            "handled": given.get("handled"),
            "departments": given.get("departments"),
            "item_change": given.get(ANSWER, ""),
            "moved_days": self.moves,
            "is_rewording": given.get("is_rewording", False),
            "lock": given["lock"],
        }


class LackingFactsForm(EditIncidentForm):
    """不足項目の入力: the fields of `asked` alone, each required."""

    SECTIONS = ()

    def __init__(self, *args: Any, asked: Collection[str], incident: Incident, **kwargs: Any) -> None:
        super().__init__(*args, incident=incident, **kwargs)
        kept = {*asked, "lock"}
        if "quantities" in asked:
            kept.update(self.count_names)
            self.needed = self.needed | {"persons"}
        else:
            self.count_names = ()
        self.fields = {name: field for name, field in self.fields.items() if name in kept}
        for name in self.fields.keys() & set(asked):
            self.fields[name].required = True
        if "cause" in asked:
            self.initial["cause"] = explained_facts(incident).get("cause", "")

    def clean(self) -> dict[str, Any]:
        super().clean()
        if self.cleaned_data.get("quantities") == [] and not self.errors.keys() & set(self.count_names):
            self.add_error("persons", "対象の人数を入力してください。分からない場合は「不明」を選択します。")
        return self.cleaned_data

    def clean_noticed_on(self) -> PartialDate:
        """Deadlines are counted from a day."""
        day: PartialDate = self.cleaned_data["noticed_on"]
        if day.precision != Precision.DAY:
            raise forms.ValidationError("発覚日は、年月日まで入力してください。")
        return day
