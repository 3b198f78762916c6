"""委員の入力らん."""

from typing import Any

from django import forms

from councils.meetings.forms.meetings import count_field, usual_body
from councils.models import Appointment, Body, Office, Term
from councils.models.categories import categories
from councils.models.members import FORMER_NAMES, NAME
from nerima_core.common.forms import ProjectForm
from nerima_core.common.row_fields import Column, RowsFormField, RowsWidget
from nerima_core.organization.edit_effects import CONFIRMED, ConfirmingForm
from nerima_core.web.forms import OptimisticLockForm, date_field


def offered_categories(current: str = "") -> dict[str, str]:
    """Code → name of the categories in use; a seat keeps its `current` one after that was retired."""
    return {code: row.name for code, row in categories().items() if row.is_offered or code == current}


class EditAppointmentForm(OptimisticLockForm):
    """委嘱の編集."""

    given_name = forms.CharField(label="名", required=False, max_length=40, help_text="不明の場合は空欄にします。")
    distinction = forms.CharField(
        label="同姓の区別", required=False, max_length=10, help_text="例：三。空欄の場合は、名の最初の文字とします。"
    )
    category = forms.ChoiceField(label="区分", required=False)
    starts_on = date_field("委嘱の日", required=False, help_text="空欄の場合は、期の開始日とします。")
    ends_on = date_field("解嘱の日", required=False, help_text="空欄の場合は、期の終了日とします。")
    member_lock = forms.IntegerField(widget=forms.HiddenInput)
    surname = forms.CharField(label="姓", required=False, max_length=40)
    renamed_on = date_field(
        "氏名を変更した日",
        required=False,
        help_text="前日までの会議には、元の氏名が残ります。誤記の訂正では、空欄にします。",
    )
    former_names = RowsFormField(label="以前の氏名", columns=FORMER_NAMES, blank_rows=0)
    confirmed = ConfirmingForm.base_fields[CONFIRMED]
    field_order = (*NAME, "renamed_on", "former_names")
    optional_notes = {"surname": "空欄のときは変更なし"}

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        offered = offered_categories(self.initial.get("category", ""))
        self.fields["category"].choices = [("", "（不明）"), *offered.items()]
        # A page that was opened before a colleague's renaming has no such rows, and must not empty them.
        if not self.initial.get("former_names") or (self.is_bound and "former_names.surname" not in self.data):
            del self.fields["former_names"]

    @classmethod
    def of(cls, appointment: Appointment) -> dict[str, Any]:
        """What the boxes show."""
        member = appointment.member
        names = {name: getattr(member, name) for name in (*NAME, "former_names")}
        return super().of(appointment) | names | {"member_lock": member.lock}


class SeatsWidget(RowsWidget):
    """A leaver is taken off the last roster by emptying the name: the 区分 that stays behind is no row."""

    row_name = "委員"

    def value_from_datadict(self, data: Any, files: Any, name: str) -> list[dict[str, str]]:
        rows = super().value_from_datadict(data, files, name)
        return [row for row in rows if any(row.get(column) for column in (*NAME, "office"))]


class AppointAllForm(ProjectForm):
    """名簿の委嘱: a member a row, into a term, or into the body alone where it has no terms."""

    body = forms.ModelChoiceField(
        label="審議体", queryset=Body.objects.all(), required=False, empty_label="選択してください"
    )
    term = forms.ModelChoiceField(label="期", queryset=Term.objects.none(), required=False, empty_label="期なし")
    starts_on = date_field(
        "委嘱の日", required=False, help_text="任期の途中からの場合に入力します。空欄の場合は、期の開始日とします。"
    )
    ends_on = date_field("解嘱の日", required=False, help_text="空欄の場合は、期の終了日とします。")
    confirmed = ConfirmingForm.base_fields[CONFIRMED]
    optional_notes = {"body": "期を選択しないときは必須", "term": "期のある審議体では必須"}

    def __init__(self, *args: Any, is_addition: bool = False, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["body"].initial = usual_body()
        self.fields["term"].queryset = Term.objects.select_related("body").order_by("body", "-number")
        self.fields["term"].label_from_instance = lambda term: f"{term.body.short_name}　{term}"
        columns = [
            *FORMER_NAMES[: len(NAME)],
            Column("category", "区分", choices=offered_categories()),
            Column("office", "役職", choices=dict(Office.choices)),
        ]
        help_text = "名簿の順に入力します。委嘱の日が他と異なる委員は、登録後に委員のページで修正します。"
        self.fields["seats"] = RowsFormField(label="委員", required=True, columns=columns, help_text=help_text)
        self.fields["seats"].widget = SeatsWidget(columns, blank_rows=3 if is_addition else 20)

    def clean(self) -> dict[str, Any]:
        """A seat without a term and without a last day would stay on the roster of every later term."""
        given = super().clean()
        body, term = given.get("body"), given.get("term")
        if "body" in self.errors or "term" in self.errors:
            return given
        if body is None and term is None:
            self.add_error("body", "審議体か期を選択してください。")
        elif body and term and term.body_id != body.pk:
            self.add_error("term", f"{body.short_name}の期ではありません。審議体か期を選択し直してください。")
        elif term is None and not given.get("ends_on") and body.terms.exists():
            self.add_error("term", "期を選択してください。期によらない委嘱のときは、解嘱の日を入力してください。")
        return given


class TermForm(ProjectForm):
    """期の登録."""

    body = forms.ModelChoiceField(label="審議体", queryset=Body.objects.all(), empty_label="選択してください")
    number = count_field("期", least=1, required=True)
    starts_on = date_field("開始日", required=False, help_text="不明の場合は空欄にします。")
    ends_on = date_field("終了日", required=False)


class OfficeForm(ProjectForm):
    """役職の就任."""

    office = forms.ChoiceField(label="役職", choices=[("", "選択してください"), *Office.choices])
    starts_on = date_field("就任の日", required=False, help_text="空欄の場合は、委嘱の日とします。")
    ends_on = date_field("退任の日", required=False, help_text="空欄の場合は、解嘱の日とします。")


class EditOfficeForm(OfficeForm, OptimisticLockForm):
    """役職の編集."""
