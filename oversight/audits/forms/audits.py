"""監査の入力らん: the plan, who audits, and what was found for each item."""

from collections.abc import Collection, Sequence
from datetime import timedelta
from functools import partial
from typing import Any

from django import forms

from nerima_core.common import fiscal_year
from nerima_core.common.municipality import localize
from nerima_core.common.validators import long_text
from nerima_core.common.wareki import format_date
from nerima_core.files.forms import CheckedFileField
from nerima_core.organization.models import Department, User
from nerima_core.web.forms import TwoColumnForm, TwoColumnLockForm, date_field, textarea_field
from oversight.audits.forms.boxes import sections_during, sections_today
from oversight.audits.keeping import EVIDENCE
from oversight.audits.models import Audit, AuditItem, AuditKind, Reply
from oversight.audits.precheck import Checked
from oversight.audits.services.results import Said


class EditAuditForm(TwoColumnLockForm):
    """監査の計画の編集."""

    kind = forms.ChoiceField(
        label="方法",
        choices=[("", "選択してください"), *AuditKind.choices],
        help_text="監査事務局などが行う場合は、「監査担当部署による監査」を選択します。",
    )
    planned_on = date_field("監査予定日", required=False, help_text="未定の場合は空欄にします。")
    with_security = forms.BooleanField(label="セキュリティ監査と併せて実施", required=False)


class PlanAuditForm(EditAuditForm):
    """監査の計画."""

    lock = None  # type: ignore[assignment]
    fiscal_year = forms.IntegerField(widget=forms.HiddenInput)
    department = forms.ModelChoiceField(
        label="監査対象", queryset=Department.objects.none(), empty_label="選択してください"
    )
    field_order = ("department",)

    def __init__(self, *args: Any, year: int, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["fiscal_year"].initial = year
        self.fields["fiscal_year"].disabled = True
        self.fields["department"].queryset = sections_during(fiscal_year.first_day(year), fiscal_year.last_day(year))
        self.fields["department"].label_from_instance = partial(_name_in_year, year=year)


def _name_in_year(department: Department, year: int) -> str:
    """A 課 and its successor may bear one name."""
    since = department.valid_from
    until = department.valid_to
    if until and until <= fiscal_year.last_day(year):
        return f"{department}（{format_date(until - timedelta(days=1))}まで）"
    if since and since > fiscal_year.first_day(year):
        return f"{department}（{format_date(since)}から）"
    return str(department)


class NameAuditorForm(TwoColumnForm):
    """監査員の指名."""

    user = forms.ModelChoiceField(
        label="利用者から選択",
        queryset=User.objects.filter(is_active=True).order_by("name", "pk"),
        required=False,
        empty_label="（利用者以外）",
        help_text="監査対象の課の職員は指名できません。指名された利用者は、監査の結果を入力できます。",
    )
    name = forms.CharField(
        label="利用者以外の監査員",
        required=False,
        max_length=120,
        help_text="職名または事業者の名称。例：税務課 主査、情報セキュリティの専門家である事業者",
    )
    department = forms.ModelChoiceField(
        label="監査員の所属",
        queryset=Department.objects.none(),
        required=False,
    )

    optional_notes = dict.fromkeys(["user", "name"], "どちらか一方は必須")

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["department"].queryset = sections_today()
        self.fields["department"].empty_label = localize("区の外部（専門家など）")

    def clean(self) -> dict[str, Any]:
        """One person: chosen, or named."""
        given = super().clean() or {}
        if bool(given.get("user")) == bool(given.get("name")) and not self.errors:
            self.add_error("name", "利用者を選択するか、利用者以外の監査員を入力するか、いずれか一方にしてください。")
        return given


class AnswerAuditForm(TwoColumnLockForm):
    """監査の結果の記入: day, an answer with its evidence for each item, 所見; and what of the 事前点検 is a finding."""

    held_on = date_field("監査実施日", required=False)
    evidence = textarea_field(
        "共通の確認資料", 2, required=False, help_text="確認資料が空欄の項目に転記します。例：課長への聞き取り、台帳"
    )
    due_on = date_field("事前点検から追加する指摘事項の改善の期限", required=False)
    remarks = textarea_field(
        "所見",
        6,
        required=False,
        validators=[long_text],
        help_text="指導した事項、良好な取組など。審議会への資料の下書きに転記します。",
    )

    def __init__(self, *args: Any, checked: Sequence[Checked], found: Collection[str], **kwargs: Any) -> None:
        """`found`: the texts of the audit's findings."""
        super().__init__(*args, **kwargs)
        self.checked, self.items = checked, [one.item for one in checked]
        self.optional_notes = {"held_on": "確定までに必須", "evidence": "項目の確認資料が空欄のときは必須"}
        for one in checked:
            item, texts = one.item, dict.fromkeys(fault.finding for fault in one.faults if fault.finding not in found)
            self.optional_notes |= {
                f"reply_{item.pk}": "確定までに必須",
                f"evidence_{item.pk}": "空欄のときは共通の資料",
            }
            self.fields[f"faults_{item.pk}"] = forms.MultipleChoiceField(
                label=f"{item.mark}の事前点検の結果のうち、指摘事項にするもの",
                choices=[(text, text) for text in texts],
                required=False,
                widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes-v"}),
                error_messages={"invalid_choice": "事前点検の結果が変わりました。選択し直してください。"},
            )
            self.fields[f"reply_{item.pk}"] = forms.ChoiceField(
                label=f"{item.mark}の結果", choices=[("", "（未入力）"), *Reply.choices], required=False
            )
            self.fields[f"evidence_{item.pk}"] = textarea_field(f"{item.mark}の確認資料", 2, required=False)

    @classmethod
    def of(cls, audit: Audit) -> dict[str, Any]:
        """What the boxes show."""
        shown = super().of(audit)
        for row in audit.answers.all():
            shown |= {f"reply_{row.item_id}": row.reply, f"evidence_{row.item_id}": row.evidence}
        return shown

    @property
    def rows(self) -> list[tuple[Any, ...]]:
        """Each item's 事前点検, with the fields of its faults, its result and its evidence."""
        names = ("faults", "reply", "evidence")
        return [(one, *(self[f"{name}_{one.item.pk}"] for name in names)) for one in self.checked]

    def clean(self) -> dict[str, Any]:
        """What is said to be done, or not, was seen somewhere."""
        given = super().clean() or {}
        bare = []
        for item in self.items:
            reply, evidence = f"reply_{item.pk}", f"evidence_{item.pk}"
            if given.get(f"faults_{item.pk}"):
                given[reply] = given.get(reply) or Reply.UNMET.value
                given[evidence] = given.get(evidence) or f"事前点検（{item.get_register_display()}の台帳）"
            if given.get(reply) in (Reply.MET, Reply.UNMET) and given.get(evidence) == "":
                given[evidence] = given.get("evidence", "")
                bare += [] if given[evidence] else [item.mark]
        if bare and "evidence" in given:
            self.add_error("evidence", f"{'、'.join(bare)}の確認資料を、この欄か各項目の欄に入力してください。")
        return given

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        answers = {item: Said(given[f"reply_{item.pk}"], given[f"evidence_{item.pk}"]) for item in self.items}
        return {name: given[name] for name in ("held_on", "remarks", "lock")} | {"answers": answers}


class EvidenceForm(TwoColumnForm):
    """確認資料の写しの添付."""

    item = forms.ModelChoiceField(label="監査項目", queryset=AuditItem.objects.none(), empty_label="選択してください")

    def __init__(self, *args: Any, items: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["item"].queryset = items
        self.fields["file"] = CheckedFileField(label="写し", purpose=EVIDENCE)
