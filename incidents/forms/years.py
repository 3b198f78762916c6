"""年度の表の入力らん."""

from typing import Any

from django import forms

from common.formfields import WholeDateField
from common.validators import reason_text
from incidents.models import YearlyTable
from web.forms import ECHO, CaseForm, area


class YearlyTableForm(CaseForm):
    """年度の表の編集."""

    breaks = forms.CharField(
        label="原因を略さない行",
        required=False,
        max_length=200,
        help_text="原因を「同上」と略さない行の番号。例：4,13,21,27,28。通常は空欄です。ページは自動で分かれます。",
    )
    issued_on = WholeDateField(
        label="公表した日",
        required=False,
        widget=forms.TextInput(attrs=ECHO),
        help_text="入力すると、表の内容がいまのまま固定され、公表のページにのります。",
    )
    note = forms.CharField(label="注記", required=False, max_length=300)
    reason = forms.CharField(
        label="訂正の理由",
        required=False,
        widget=area(2),
        validators=[reason_text],
        help_text="公表した表を直すときに書きます。",
    )
    public_reason = forms.CharField(
        label="公表する訂正の理由",
        required=False,
        max_length=200,
        help_text="公表した表の内容が変わるとき、「○月○日訂正」とともにだれでも読みます。空欄でもかまいません。",
    )
    lock = forms.IntegerField(widget=forms.HiddenInput)

    @classmethod
    def of(cls, table: YearlyTable) -> dict[str, Any]:
        """What the boxes show."""
        return {name: getattr(table, name) for name in ("breaks", "issued_on", "note", "lock")}
