"""Forms for receiving, editing, referring and answering a complaint."""

from datetime import timedelta
from typing import Any

from django import forms
from django.utils import timezone

from nerima_core.common.formfields import WholeDateField
from nerima_core.common.values.dates import DateDirection
from nerima_core.organization.models import Department
from nerima_core.web.forms import TwoColumnForm, date_field, textarea_widget
from oversight.complaints.models import LONGEST, PERSON, Channel, Complaint, ComplaintReferral, Result, Topic
from oversight.complaints.services import FACTS

_CHOOSE = ("", "選択してください")
_FOLLOW_UP = (
    "改善をこれから行う場合は、回答の登録後に「所管課に照会」で内容と期限を伝えます。"
    "課が実施を回答するまで、ホームに残ります。"
)


def _day(label: str) -> WholeDateField:
    return date_field(label, initial=timezone.localdate, side=DateDirection.PAST)


class _Person(TwoColumnForm):
    name = forms.CharField(label="申出者の氏名", max_length=200, required=False, help_text="匿名の場合は空欄にします。")
    address = forms.CharField(label="住所・メールアドレス", max_length=400, required=False)
    phone = forms.CharField(label="電話番号", max_length=200, required=False)


class _Facts(TwoColumnForm):
    received_on = _day("受付日")
    channel = forms.ChoiceField(label="受付方法", choices=[_CHOOSE, *Channel.choices])
    topic = forms.ChoiceField(label="区分", choices=[_CHOOSE, *Topic.choices])
    department: forms.Field = forms.ModelChoiceField(
        label="所管課", queryset=None, required=False, empty_label="特定しない"
    )
    text = forms.CharField(label="苦情の内容", max_length=LONGEST, widget=textarea_widget(6))

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        chosen = Department.objects.filter(pk=self.initial.get("department") or 0)
        sections = (Department.objects.sections().as_of(timezone.localdate()) | chosen).select_related("parent")
        self.fields["department"].queryset = sections.order_by("parent__name", "name", "pk")  # type: ignore[attr-defined]


class ReceiveForm(_Person, _Facts):
    """The form for registering a new complaint (苦情の受付)."""

    VALUES = (*FACTS, *PERSON, "text")


class EditForm(_Facts):
    """The form for editing a complaint's facts and text.

    The complainant is edited separately, after viewing them has been logged.
    """

    VALUES = (*FACTS, "text")

    text = forms.CharField(
        label="苦情の内容",
        max_length=LONGEST,
        widget=textarea_widget(6),
        help_text="照会中の課には反映されません。課にも伝える場合は、照会を取り消して再度照会してください。",
    )
    lock = forms.IntegerField(widget=forms.HiddenInput)

    @staticmethod
    def of(row: Complaint) -> dict[str, Any]:
        """Return the form's initial values from the complaint, with its text decrypted."""
        facts = {name: row.serializable_value(name) for name in (*FACTS, "lock")}
        return facts | {"text": row.opened("text")}


class ComplainantForm(_Person):
    """The form for editing the complainant's (申出者) name, address and phone number."""

    lock = forms.IntegerField(widget=forms.HiddenInput)


class LookForm(TwoColumnForm):
    """The form that asks for a purpose before the complainant's (申出者) details are shown."""

    purpose = forms.CharField(label="目的", max_length=200, help_text="例：回答の連絡。閲覧履歴に残ります。")


class NoteForm(TwoColumnForm):
    """The form for adding a progress note (経過) to a complaint."""

    noted_on = _day("対応した日")
    text = forms.CharField(label="経過", max_length=LONGEST, widget=textarea_widget(5))


class ReferForm(TwoColumnForm):
    """The form for referring a complaint to a department (所管課への照会)."""

    department: forms.Field = forms.ModelChoiceField(label="照会先の課", queryset=None, empty_label=_CHOOSE[1])
    text = forms.CharField(
        label="課に伝える内容",
        max_length=LONGEST,
        widget=textarea_widget(6),
        help_text="課には、この欄のみ表示されます。申出者の氏名など、申出者が分かる記述は削除してください。",
    )
    due_on = date_field("回答期限", initial=lambda: timezone.localdate() + timedelta(days=7))

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        sections = Department.objects.sections().as_of(timezone.localdate()).select_related("parent")
        self.fields["department"].queryset = sections.order_by("parent__name", "name", "pk")  # type: ignore[attr-defined]

    @staticmethod
    def of(row: Complaint) -> dict[str, Any]:
        """Return the initial values: the complaint's department and its decrypted text, for the user to edit."""
        return {"department": row.department_id, "text": row.opened("text")}


class ReferralAnswerForm(TwoColumnForm):
    """The form in which a department answers a complaint that was referred to it."""

    answer = forms.CharField(label="確認した事実と対応", max_length=LONGEST, widget=textarea_widget(6))

    @staticmethod
    def of(row: ComplaintReferral) -> dict[str, Any]:
        """Return the initial values: the referral's previous answer, so that it can be corrected."""
        return {"answer": row.opened("answer")}


class AnswerForm(TwoColumnForm):
    """The form for recording the answer given to the complainant, which closes the complaint."""

    closed_on = _day("回答した日")
    result = forms.ChoiceField(label="結果", choices=[_CHOOSE, *Result.choices], help_text=_FOLLOW_UP)
    answer = forms.CharField(label="回答の内容", max_length=LONGEST, widget=textarea_widget(6), required=False)
    optional_notes = {"answer": "回答なしの場合を除き必須"}

    @staticmethod
    def of(row: Complaint) -> dict[str, Any]:
        """Return the initial values: the previous answer, if the complaint was reopened."""
        return {"answer": row.opened("answer")}
