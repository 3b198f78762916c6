"""The fields of approvals and sendings."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from django import forms

from common.explicit_answers import question
from common.validators import reason_text
from dispatches.models import Dispatch, Way
from dispatches.services.issues import Particulars
from web.forms import ReasonForm, StepForm, area, day_box
from web.paper_approvals import confirmation_field

SENT = "now"
LATER = "later"


def _way(ways: Sequence[str], **options: Any) -> forms.ChoiceField:
    choices = [(way, Way(way).label) for way in ways]
    unchosen = [("", "選択してください")] if len(ways) > 1 else []
    return forms.ChoiceField(label="送付の方法", choices=[*unchosen, *choices], **options)


def _tracking(ways: Sequence[str]) -> dict[str, forms.Field]:
    field = forms.CharField(label="追跡番号", max_length=40, required=False)
    return {"tracking_number": field} if Way.REGISTERED in ways else {}


def approval_fields(*, required: bool, help_text: str = "") -> dict[str, forms.Field]:
    """Of a decision that was made elsewhere."""
    approver = forms.CharField(label="決裁者", max_length=100, required=required, help_text="職名を入力します。")
    day = day_box("決裁日", required=required, help_text=help_text)
    return {"approved_on": day, "is_day_confirmed": confirmation_field(), "approver": approver}


def sending_fields(ways: Sequence[str], day: date | None) -> dict[str, forms.Field]:
    """For a page of issue. A released POST has none of them, and counts as sent. Without `day`, the day of issue."""
    choices = [(SENT, "送付した"), (LATER, "まだ送付していない")]
    later = (
        "発出の後に印刷して送付するときは、後で送付を登録します。それまでは、通知・報告が済んだものとして扱いません。"
    )
    return {
        "sending": question("送付", choices, help_text=later),
        "sent_on": day_box(
            "送付日", required=False, initial=day, help_text="" if day else "空欄の場合は、発出日です。"
        ),
        "means": _way(ways, required=False),
        **_tracking(ways),
    }


def take_particulars(given: dict[str, Any]) -> Particulars:
    """Remove those fields from a form's cleaned data."""
    return Particulars(
        sends_later=given.pop("sending", "") == LATER,
        sent_on=given.pop("sent_on", None),
        way=given.pop("means", ""),
        tracking_number=given.pop("tracking_number", ""),
        approved_on=given.pop("approved_on", None),
        approver=given.pop("approver", ""),
        is_day_confirmed=given.pop("is_day_confirmed", False),
    )


class DecisionForm(StepForm):
    """決裁 and 差戻し share one page."""

    reason = forms.CharField(label="コメント", required=False, widget=area(4), validators=[reason_text])
    seen = forms.CharField(required=False, widget=forms.HiddenInput)
    optional_notes = {"reason": "差戻しの場合は必須"}


class SendingForm(StepForm):
    """送付の登録."""

    sent_on = day_box("送付日")

    def __init__(self, *args: Any, ways: Sequence[str], asks: bool = False, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if asks:
            self.fields["was_sent"] = forms.BooleanField(label="この書類は、変更前の内容のまま既に送付している")
        self.fields |= {"way": _way(ways), **_tracking(ways)}


class ReturnForm(StepForm):
    """返戻の登録."""

    returned_on = day_box("返戻日")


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
