"""Forms and form fields for the approval and sending of documents."""

from collections.abc import Sequence
from typing import Any

from django import forms

from nerima_core.common.validators import reason_text
from nerima_core.dispatches.models import Dispatch, Way
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.web.forms import ReasonForm, StepForm, date_field, textarea_widget
from nerima_core.web.paper_approvals import confirmation_field

ISSUING = "issuing"  # name of the field that gives the issue page's mode: `PRINT` or `ALREADY_SENT`
PRINT = "print"  # issue and print (発出してPDFを作成)
ALREADY_SENT = "left"  # record a document that was already sent


def _way_cards(ways: Sequence[str], label: str) -> forms.ChoiceField:
    return forms.ChoiceField(
        label=label,
        choices=[(way, Way(way).label) for way in ways],
        widget=forms.RadioSelect(attrs={"class": "boxes choice-cards sending-ways"}),
        error_messages={"required": "送付の方法を選択してください。"},
    )


def _tracking(ways: Sequence[str]) -> dict[str, forms.Field]:
    widget = forms.TextInput(attrs={"placeholder": " "})  # lets the stylesheet detect an empty field
    field = forms.CharField(label="追跡番号", max_length=40, required=False, widget=widget)
    return {"tracking_number": field} if Way.REGISTERED in ways else {}


def approval_fields(*, required: bool, help_text: str = "") -> dict[str, forms.Field]:
    """Return the form fields for the date and the approver of an approval that was given outside the application."""
    approver = forms.CharField(label="決裁者", max_length=100, required=required, help_text="職名を入力します。")
    day = date_field("決裁日", required=required, help_text=help_text)
    return {"approved_on": day, "is_day_confirmed": confirmation_field(), "approver": approver}


def already_sent_fields(ways: Sequence[str]) -> dict[str, forms.Field]:
    """Return the form fields for a document that was already sent: date, method and, if it applies, tracking number."""
    day = date_field("送付した日", help_text="書類の日付も、この日になります。")
    return {"sent_on": day, "means": _way_cards(ways, "送付の方法"), **_tracking(ways)}


def pop_issue_details(given: dict[str, Any]) -> IssueDetails:
    """Pop the sending and approval values from a form's cleaned data, and return them as `IssueDetails`."""
    return IssueDetails(
        sent_on=given.pop("sent_on", None),
        way=given.pop("means", ""),
        tracking_number=given.pop("tracking_number", ""),
        approved_on=given.pop("approved_on", None),
        approver=given.pop("approver", ""),
        is_day_confirmed=given.pop("is_day_confirmed", False),
    )


class DecisionForm(StepForm):
    """The approver's form, used both to approve (決裁) a document and to return (差戻し) it to its drafter."""

    reason = forms.CharField(label="コメント", required=False, widget=textarea_widget(4), validators=[reason_text])
    seen = forms.CharField(widget=forms.HiddenInput)
    optional_notes = {"reason": "差戻しの場合は必須"}


class SendingForm(StepForm):
    """The form that records when and how a document was sent (送付の登録)."""

    def __init__(self, *args: Any, ways: Sequence[str], asks: bool = False, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if asks:
            self.fields["was_sent"] = forms.BooleanField(label="この書類は、変更前の内容のまま既に送付している")
        is_correction = bool(self.initial.get("way"))
        self.fields["way"] = _way_cards(ways, "送付の方法" if is_correction else "送付しましたか")
        self.fields |= _tracking(ways)
        self.fields["sent_on"] = date_field("送付した日")


class ReturnForm(StepForm):
    """The form that records the date on which a document came back undelivered (返戻)."""

    returned_on = date_field("返戻日")


class CancelSentForm(ReasonForm):
    """The form that cancels (取消し) a document that is recorded as sent."""

    is_false_entry = forms.BooleanField(
        label="この書類は、実際には送付していない（誤って登録した）",
        required=False,
        help_text="選択しないときは、送付した記録が残ります。漏えい等報告は、取り消した後も確報または取下げが必要です。",
    )


class RecordApprovalForm(StepForm):
    """The form that records an approval (決裁) that was given outside the application."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields |= approval_fields(required=True)

    @staticmethod
    def of(dispatch: Dispatch) -> dict[str, Any]:
        """Return the form's initial data: the approval date and approver that are recorded on `dispatch`."""
        return {"approved_on": dispatch.approved_on, "approver": dispatch.recorded_approver}
