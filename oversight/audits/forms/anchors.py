"""紙にある錨の入力らん."""

from django import forms

from nerima_core.common.forms import ProjectForm
from nerima_core.history.anchors import PRINTED_LENGTH


class PrintedAnchorForm(ProjectForm):
    """書類の下にある「履歴…件　末尾…」: held against the chain as it is now."""

    count = forms.IntegerField(label="履歴の件数", min_value=1, localize=True)
    head = forms.CharField(
        label="末尾", max_length=80, help_text=f"{PRINTED_LENGTH}文字の英数字です。空白は省略できます。"
    )

    def clean_head(self) -> str:
        """The digits without blanks."""
        digits = "".join(self.cleaned_data["head"].split()).lower()
        if len(digits) < PRINTED_LENGTH or set(digits) - set("0123456789abcdef"):
            raise forms.ValidationError(
                f"書類に記載の{PRINTED_LENGTH}文字を、すべて入力してください（現在{len(digits)}文字です）。"
            )
        return digits
