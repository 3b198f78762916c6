"""監査の資料の入力らん."""

from typing import Any

from django import forms
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.common.validators import long_text
from nerima_core.printing.prose.paste_cleanup import clean
from nerima_core.web.forms import TwoColumnForm, TwoColumnLockForm, date_field, textarea_field
from oversight.audits.models import Audit

_PAPER_DAY = "発出する日です。発出後に審議会の次第に追加できるため、会議の資料をまとめる前の日にします。"
_CONVENTIONS = "⑴、ア、・で始まる行は箇条、「｜」は表の区切りです。Wordから貼り付けられます。"


class DraftPaperForm(TwoColumnForm):
    """監査の資料の作成."""

    fiscal_year = forms.TypedChoiceField(label="年度", coerce=int)
    paper_day = date_field("書類の日付", help_text=f"{_PAPER_DAY}この日の様式で作成します。")

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        years = Audit.objects.standing().order_by("-fiscal_year").values_list("fiscal_year", flat=True).distinct()
        self.fields["fiscal_year"].choices = [(year, fiscal_year.label(year)) for year in years]
        self.fields["paper_day"].initial = timezone.localdate()


class EditPaperForm(TwoColumnLockForm):
    """監査の資料の編集."""

    title = forms.CharField(label="件名", max_length=200)
    issuer = forms.CharField(label="発出者", max_length=200, required=False, help_text="連名は「／」で区切ります。")
    paper_day = date_field("書類の日付", help_text=_PAPER_DAY)
    overview = textarea_field("実施概要", 14, required=False, validators=[long_text], help_text=_CONVENTIONS)
    results = textarea_field("結果概要", 14, required=False, validators=[long_text], help_text=_CONVENTIONS)

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        return given | {name: clean(given[name]) for name in ("overview", "results")}


class IssuePaperForm(TwoColumnLockForm):
    """監査の資料の発出."""

    allow_missing = forms.BooleanField(label="外字・未対応文字を〓で印刷する", required=False)
