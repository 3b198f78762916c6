"""指摘事項の入力らん."""

from typing import Any

from django import forms

from nerima_core.common.explicit_answers import question
from nerima_core.files.forms import CheckedFileField
from nerima_core.web.forms import ReasonForm, TwoColumnForm, TwoColumnLockForm, date_field, textarea_field
from oversight.audits.keeping import PROOF
from oversight.audits.models import AuditFinding, AuditItem, Reply
from oversight.audits.services.findings import answer_resting_on, replies_without_finding
from oversight.audits.services.results import Said


class FindingForm(TwoColumnForm):
    """指摘事項の記入."""

    item = forms.ModelChoiceField(
        label="監査項目", queryset=AuditItem.objects.none(), required=False, empty_label="（該当する項目なし）"
    )
    text = textarea_field("指摘事項", help_text="審議会への資料の「指摘事項」に、そのまま転記します。")
    due_on = date_field("改善の期限", required=False)

    def __init__(self, *args: Any, items: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["item"].queryset = items


class EditFindingForm(FindingForm, TwoColumnLockForm):
    """指摘事項の編集."""


class MoveFindingDueForm(ReasonForm):
    """改善の期限の変更."""

    due_on = date_field("新しい期限")
    field_order = ("due_on", "reason")


class WithdrawFindingForm(ReasonForm):
    """指摘事項の取消し. It asks anew for an answer that rested on this finding alone."""

    def __init__(self, *args: Any, finding: AuditFinding, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        answer = answer_resting_on(finding)
        if answer is None:
            return
        replies = replies_without_finding(finding.audit)
        hint = f"「{answer.item}」の結果は「行っていない」で、他に指摘事項はありません。"
        if Reply.UNMET not in replies:
            hint += "別の指摘事項に替えるときは、先に監査の結果の確定を取り消してください。"
        choices = [(reply.value, reply.label) for reply in replies]
        self.fields["reply"] = question(f"監査項目{answer.item.mark}の結果", choices, help_text=hint)
        self.fields["evidence"] = textarea_field(
            "確認資料",
            2,
            required=False,
            initial=answer.evidence,
            help_text="監査結果に印刷されます。選択した結果に合う内容にしてください。",
        )
        self.optional_notes = {"evidence": "該当なし以外は必須"}

    def arguments(self) -> dict[str, Any]:
        given = super().arguments()
        said = Said(given.pop("reply", ""), given.pop("evidence", ""))
        return given | {"said": said if said.reply else None}


class ImprovementForm(TwoColumnLockForm):
    """改善の報告."""

    improvement = textarea_field("改善の内容", 5)
    improved_on = date_field("改善した日")

    def __init__(self, *args: Any, finding: AuditFinding, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["proof"] = CheckedFileField(label="改善を示す資料", purpose=PROOF, required=finding.proof is None)
        if finding.proof:
            self.fields["proof"].help_text += f"選択しない場合は「{finding.proof.name}」のままです。"
