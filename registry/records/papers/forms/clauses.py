"""The form for attaching a contract's privacy clauses (特記事項)."""

from typing import Any

from nerima_core.files.forms import CheckedFileField
from nerima_core.web.forms import StepForm
from registry.records.papers.attaching import PURPOSE


class ClausesForm(StepForm):
    """The form for uploading a contract's privacy clauses (特記事項)."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["upload"] = CheckedFileField(label="特記事項のファイル", purpose=PURPOSE)
