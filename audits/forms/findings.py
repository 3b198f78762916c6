"""指摘事項の入力らん."""

from typing import Any

from django import forms

from audits.keeping import PROOF
from audits.models import AuditFinding, AuditItem
from files.forms import CheckedFileField
from web.forms import CaseForm, LockedForm, ReasonForm, day_box, text_box


class FindingForm(CaseForm):
    """指摘事項の記入."""

    item = forms.ModelChoiceField(
        label="監査項目", queryset=AuditItem.objects.none(), required=False, empty_label="（該当する項目なし）"
    )
    text = text_box("指摘事項", help_text="審議会への資料の「指摘事項」に、そのまま転記します。")
    due_on = day_box("改善の期限", required=False)

    def __init__(self, *args: Any, items: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["item"].queryset = items


class EditFindingForm(FindingForm, LockedForm):
    """指摘事項の編集."""


class MoveFindingDueForm(ReasonForm):
    """改善の期限の変更."""

    due_on = day_box("新しい期限")
    field_order = ("due_on", "reason")


class ImprovementForm(LockedForm):
    """改善の報告."""

    improvement = text_box("改善の内容", 5)
    improved_on = day_box("改善した日")

    def __init__(self, *args: Any, finding: AuditFinding, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["proof"] = CheckedFileField(label="改善を示す資料", purpose=PROOF, required=finding.proof is None)
        if finding.proof:
            self.fields["proof"].help_text += f"選択しない場合は「{finding.proof.name}」のままです。"
