"""期限を動かすことの入力らん: 補正, extension, the notice of 84条."""

from typing import Any

from django import forms

from disclosures.models import DisclosureRequest
from nerima_core.common.validators import long_text
from nerima_core.web.forms import TwoColumnForm, TwoColumnLockForm, date_field, textarea_field


def sending_field() -> forms.TypedChoiceField:
    """Whether an act's notice has left."""
    return forms.TypedChoiceField(
        label="通知書",
        choices=[(True, "これから送付する（送付した日から算入します）"), (False, "下記の日に送付済み")],
        coerce=lambda text: text == "True",
        initial=True,
        widget=forms.RadioSelect,
        help_text="これから送付するときは、下記の日を本日のままにします。送付を登録すると、送付日に変わります。",
    )


class RescheduleForm(TwoColumnForm):
    """期限・送付日の登録 of an unsent 補正 or 意見照会."""

    sends_later = sending_field()
    asked_on = date_field("通知の日")
    due_on = date_field("期限", help_text="送付する日から、相当の期間を定めます。")


class RenewCorrectionForm(RescheduleForm):
    sends_later = forms.TypedChoiceField(
        label="通知書",
        choices=[(True, "これから送付する"), (False, "下記の日に通知済み")],
        coerce=lambda text: text == "True",
        initial=True,
        widget=forms.RadioSelect,
    )


class AskCorrectionForm(TwoColumnForm):
    """補正を求める."""

    sends_later = sending_field()
    asked_on = date_field("補正を求めた日", help_text="この日から補正された日までの日数は、決定の期間に算入しません。")
    due_on = date_field("補正の期限", required=False)
    text = textarea_field("補正を求める内容", 4)
    optional_notes = {"due_on": "通知書を発出するときは必須"}


class SettleCorrectionForm(TwoColumnForm):
    """補正の完了."""

    corrected_on = date_field("補正された日")
    wording = textarea_field(
        "補正後の請求の内容",
        4,
        required=False,
        validators=[long_text],
        help_text="全文を入力します。所管課への照会と通知書には、この内容が入ります。当初の内容は、受付票に残ります。",
    )
    optional_notes = {"wording": "請求の内容が補正されたとき"}


class _TermForm(TwoColumnLockForm):
    """A form about columns of the request itself."""

    sends_later = sending_field()

    @classmethod
    def of(cls, case: DisclosureRequest) -> dict[str, Any]:
        """What the boxes show."""
        is_unsent = case.is_notice_unsent or not (case.extended_on or case.mass_notified_on)
        return super().of(case) | {"sends_later": is_unsent}


class ExtendForm(_TermForm):
    """決定の期限の延長."""

    extended_on = date_field("延長を通知した日", help_text="期限までに通知します。")
    extension_days = forms.IntegerField(
        label="延長する日数",
        widget=forms.TextInput(attrs={"class": "num-in", "inputmode": "numeric"}),
        help_text="期限の方針の日数を上限に、この請求に必要な日数にします。",
    )
    extension_reason = textarea_field("延長の理由", help_text="氏名は入力しないでください。")


class ExtendAgainForm(TwoColumnLockForm):
    """決定の期限の再延長."""

    sends_later = sending_field()
    extended_on = date_field("再延長を通知した日", help_text="延長後の期限までに通知します。")
    days = forms.IntegerField(
        label="さらに延長する日数",
        min_value=1,
        widget=forms.TextInput(attrs={"class": "num-in", "inputmode": "numeric"}),
    )
    reason = textarea_field("再延長の理由", help_text="氏名は入力しないでください。")


class MassForm(_TermForm):
    """期限の特例の通知."""

    mass_notified_on = date_field("期限の特例を通知した日", help_text="期限までに通知します。")
    rest_by = date_field("残りの期限", help_text="相当の部分の決定後、残りの部分を決定する期限です。")
    mass_reason = textarea_field("期限の特例の理由", help_text="氏名は入力しないでください。")
