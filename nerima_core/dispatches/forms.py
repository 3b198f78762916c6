"""The fields of approvals and sendings."""

from collections.abc import Sequence
from typing import Any

from django import forms

from nerima_core.common.validators import reason_text
from nerima_core.dispatches.models import Dispatch, Way
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.web.forms import ReasonForm, StepForm, date_field, textarea_widget
from nerima_core.web.paper_approvals import confirmation_field

ISSUING = "issuing"  # the field by which a page of issue says what it does
PRINT = "print"  # 発出して印刷
LEFT = "left"  # the paper went out before it was entered here


def _way_cards(ways: Sequence[str], label: str) -> forms.ChoiceField:
    return forms.ChoiceField(
        label=label,
        choices=[(way, Way(way).label) for way in ways],
        widget=forms.RadioSelect(attrs={"class": "boxes choice-cards sending-ways"}),
        error_messages={"required": "送付の方法を選択してください。"},
    )


def _tracking(ways: Sequence[str]) -> dict[str, forms.Field]:
    widget = forms.TextInput(attrs={"placeholder": " "})  # by which the style sheet knows an empty one
    field = forms.CharField(label="追跡番号", max_length=40, required=False, widget=widget)
    return {"tracking_number": field} if Way.REGISTERED in ways else {}


def approval_fields(*, required: bool, help_text: str = "") -> dict[str, forms.Field]:
    """Of a decision that was made elsewhere."""
    approver = forms.CharField(label="決裁者", max_length=100, required=required, help_text="職名を入力します。")
    day = date_field("決裁日", required=required, help_text=help_text)
    return {"approved_on": day, "is_day_confirmed": confirmation_field(), "approver": approver}


def left_fields(ways: Sequence[str]) -> dict[str, forms.Field]:
    """Return the questions about a paper that has already left."""
    day = date_field("送付した日", help_text="書類の日付も、この日になります。")
    return {"sent_on": day, "means": _way_cards(ways, "送付の方法"), **_tracking(ways)}


def take_particulars(given: dict[str, Any]) -> IssueDetails:
    """Remove those fields from a form's cleaned data."""
    return IssueDetails(
        sent_on=given.pop("sent_on", None),
        way=given.pop("means", ""),
        tracking_number=given.pop("tracking_number", ""),
        approved_on=given.pop("approved_on", None),
        approver=given.pop("approver", ""),
        is_day_confirmed=given.pop("is_day_confirmed", False),
    )


class DecisionForm(StepForm):
    """決裁 and 差戻し share one page."""

    reason = forms.CharField(label="コメント", required=False, widget=textarea_widget(4), validators=[reason_text])
    seen = forms.CharField(widget=forms.HiddenInput)
    optional_notes = {"reason": "差戻しの場合は必須"}


class SendingForm(StepForm):
    """送付の登録."""

    def __init__(self, *args: Any, ways: Sequence[str], asks: bool = False, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if asks:
            self.fields["was_sent"] = forms.BooleanField(label="この書類は、変更前の内容のまま既に送付している")
        is_correction = bool(self.initial.get("way"))
        self.fields["way"] = _way_cards(ways, "送付の方法" if is_correction else "送付しましたか")
        self.fields |= _tracking(ways)
        self.fields["sent_on"] = date_field("送付した日")


class ReturnForm(StepForm):
    """返戻の登録."""

    returned_on = date_field("返戻日")


class CancelSentForm(ReasonForm):
    """取消し of a paper that is recorded as sent."""

    is_false_entry = forms.BooleanField(
        label="この書類は、実際には送付していない（誤って登録した）",
        required=False,
        help_text="選択しないときは、送付した記録が残ります。漏えい等報告は、取り消した後も確報または取下げが必要です。",
    )


class RecordApprovalForm(StepForm):
    """決裁の記録."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields |= approval_fields(required=True)

    @staticmethod
    def of(dispatch: Dispatch) -> dict[str, Any]:
        """What was recorded."""
        return {"approved_on": dispatch.approved_on, "approver": dispatch.recorded_approver}
