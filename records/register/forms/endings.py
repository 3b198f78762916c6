"""期間の終わりの入力らん."""

from django import forms

from common.forms import WardForm
from common.validators import reason_text
from web.forms import area


class EndingForm(WardForm):
    """終了する: with a word of explanation, if there is one."""

    note = forms.CharField(
        label="終了の説明",
        required=False,
        widget=area(3),
        validators=[reason_text],
        help_text="例：調査は今年度で終了する。",
    )
