"""年度別一覧の入力欄."""

from typing import Any

from django import forms

from incidents.models import YearlyTable
from nerima_core.web.forms import TwoColumnLockForm, date_field, textarea_field


class YearlyTableForm(TwoColumnLockForm):
    """年度別一覧の編集."""

    breaks = forms.CharField(
        label="原因を省略しない行",
        required=False,
        max_length=200,
        help_text="原因を「同上」と省略しない行の番号。例：4,13,21,27,28。通常は空欄です。ページは自動で分かれます。",
    )
    issued_on = date_field(
        "公表日", required=False, help_text="過去の日付で公表を記録する場合や、公表日を訂正する場合に入力します。"
    )
    note = forms.CharField(label="注記", required=False, max_length=300)
    reason = textarea_field("訂正の理由", 2, required=False, help_text="公表済みの表を訂正する場合に入力します。")
    public_reason = forms.CharField(
        label="公表する訂正の理由",
        required=False,
        max_length=200,
        help_text="表の内容が変わる場合に、「○月○日訂正」とともに公開され、発行済みの運用状況の正誤表にも載ります。",
    )

    def __init__(self, *args: Any, is_published: bool, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not is_published:
            del self.fields["reason"], self.fields["public_reason"]

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return {"reason": ""} | self.cleaned_data


class CorrectionForm(YearlyTableForm):
    """The edit form of a published table with only the reasons shown, for correcting it to the current records."""

    def __init__(self, *, table: YearlyTable) -> None:
        kept = ("breaks", "issued_on", "note", "lock")
        super().__init__(initial={name: getattr(table, name) for name in kept}, is_published=True)
        for name in kept:
            self.fields[name].widget = forms.HiddenInput()
        self.fields["reason"].required = True
        self.fields["reason"].help_text = "変更履歴に残します。公開されません。"
