"""終了と消去の入力らん."""

from django import forms

from disclosures.cases.services.closing import MOST_YEARS
from nerima_core.web.forms import TwoColumnForm


class CloseForm(TwoColumnForm):
    """請求の終了."""

    retention_years = forms.IntegerField(
        label="保存年限（年）",
        min_value=1,
        max_value=MOST_YEARS,
        widget=forms.TextInput(attrs={"class": "num-in", "inputmode": "numeric"}),
        help_text="翌年度の4月1日から起算します。経過後は、氏名、住所および請求の内容を消去できます。"
        "同じ種類の請求を終了したことがあれば、前回の年数を表示します。",
        error_messages={
            "min_value": "保存年限は、1年からです。",
            "max_value": f"保存年限は、{MOST_YEARS}年までです。",
        },
    )


class EraseForm(TwoColumnForm):
    """請求の消去."""

    is_understood = forms.BooleanField(label="消去した内容は復元できないことを確認した")

    def arguments(self) -> dict[str, object]:
        """None: the tick is the button's guard."""
        return {}
