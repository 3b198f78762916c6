"""廃棄の入力らん."""

from django import forms
from django.utils import timezone

from nerima_core.web.forms import ReasonForm, TwoColumnForm, date_field
from registry.disposal.services.drawing_up import TIME_TO_CONFIRM
from registry.disposal.services.extending import MOST_YEARS


class DrawUpForm(TwoColumnForm):
    """廃棄予定一覧の作成."""

    due_on = date_field("所管課の確認期限", initial=lambda: timezone.localdate() + TIME_TO_CONFIRM)


class ExtendForm(ReasonForm):
    """保存の延長."""

    years = forms.IntegerField(
        label="延長する年数（年）",
        min_value=1,
        max_value=MOST_YEARS,
        widget=forms.TextInput(attrs={"class": "num-in", "inputmode": "numeric"}),
        help_text="この一覧の年度から起算します。経過後は、再び廃棄予定一覧に掲載されます。",
        error_messages={
            "min_value": "延長する年数は、1年以上にしてください。",
            "max_value": f"延長は、{MOST_YEARS}年までです。",
            "invalid": "年数を数字で入力してください。",
        },
    )
    field_order = ["years", "reason"]


class DecideForm(TwoColumnForm):
    """廃棄の決定: the tick is the button's guard."""

    is_understood = forms.BooleanField(label="廃棄した内容は復元できないことを確認しました")
