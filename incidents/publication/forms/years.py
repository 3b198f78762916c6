"""年度別一覧の入力欄."""

from typing import Any

from django import forms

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
        help_text="表の内容が変わる場合に、「○月○日訂正」とともに公開されます。",
    )

    def __init__(self, *args: Any, is_published: bool, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not is_published:
            del self.fields["reason"], self.fields["public_reason"]

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return {"reason": ""} | self.cleaned_data
