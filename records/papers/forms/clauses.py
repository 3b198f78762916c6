"""The form that attaches the 特記事項."""

from typing import Any

from files.forms import CheckedFileField
from records.papers.attaching import PURPOSE
from web.forms import StepForm


class ClausesForm(StepForm):
    """特記事項の添付."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["upload"] = CheckedFileField(label="特記事項のファイル", purpose=PURPOSE)
