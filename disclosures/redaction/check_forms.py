"""墨塗りの検査の入力らん."""

from typing import Any

from django import forms
from django.core.exceptions import ValidationError

from nerima_core.common.forms import ProjectForm
from nerima_core.files.kinds import MEGABYTE

MOST_BYTES = 30 * MEGABYTE


class RedactionForm(ProjectForm):
    """墨塗りの検査: the PDF to be looked at."""

    file = forms.FileField(
        label="交付するPDF",
        widget=forms.FileInput(attrs={"accept": ".pdf", "data-limit": MOST_BYTES}),
        help_text=f"墨塗り後の、実際に交付するPDF。{MOST_BYTES // MEGABYTE}MBまで。",
        error_messages={"empty": "ファイルが空です。"},
    )

    def clean_file(self) -> Any:
        """Refused by its size before it is read."""
        upload = self.cleaned_data["file"]
        if upload.size > MOST_BYTES:
            raise ValidationError(f"{MOST_BYTES // MEGABYTE}MBまでのPDFを選択してください。")
        return upload


class FlattenForm(ProjectForm):
    """交付用の写しの作成."""

    colour = forms.ChoiceField(
        label="写しの色",
        choices=[
            ("mono", "白黒（容量が小さくなります。薄い印影や鉛筆書きは消えることがあります）"),
            ("grey", "グレー"),
            ("colour", "カラー"),
        ],
        initial="grey",
        widget=forms.RadioSelect,
    )


class ConfirmPagesForm(ProjectForm):
    """The clerk has looked at every page of the copy."""

    pages = forms.MultipleChoiceField(label="確認したページ", required=False, widget=forms.CheckboxSelectMultiple)

    def __init__(self, *args: Any, count: int, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["pages"].choices = [(str(page), f"{page}ページを確認しました") for page in range(1, count + 1)]

    def clean_pages(self) -> list[str]:
        """All of them."""
        left = [page for page, _ in self.fields["pages"].choices if page not in self.cleaned_data["pages"]]
        if left:
            raise ValidationError(
                f"未確認のページがあります（{'、'.join(left)}ページ）。確認してチェックを入れてください。"
            )
        return self.cleaned_data["pages"]
