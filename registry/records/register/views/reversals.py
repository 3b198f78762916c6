"""Views for withdrawing a consent and undoing steps on a record, and the logic for which of them its page shows."""

from collections.abc import Collection, Iterable
from datetime import date
from typing import Any

from django.utils.text import Truncator

from nerima_core.common.municipality import localize_lazy
from nerima_core.history.changes import HistoryEntry
from registry.filing.procedure.views import RemaindersMixin
from registry.records.models import Confirmation
from registry.records.proposals.views.base import RecordFormView
from registry.records.register.forms.reversals import EmptyFieldsForm, UndoForm, WithdrawConsentForm
from registry.records.register.services import consents, reversals
from registry.records.register.services.endings import answer_of
from registry.records.sheets.kinds import OUT_OF_PURPOSE, kind_of
from registry.records.sheets.stale import in_words_of
from registry.records.states import Status


def possible_undo_actions(record: Any) -> tuple[str, ...]:
    """Return the names of the actions for undoing a step or withdrawing consent that may apply to a record (記録票).

    The consent is the providing department's, to an out-of-purpose use. Only these actions need a permission check;
    `available_undo_actions` narrows them further.
    """
    is_use = kind_of(record) is OUT_OF_PURPOSE
    possible = {
        "undo_record_removal": record.status == Status.WITHDRAWN and record.proposal.status == Status.DRAFT,
        "undo_ending_answer": record.valid_to is not None,
        "undo_contract": hasattr(record, "contract_number") or getattr(record, "may_name_partner", False),
        "undo_completion": record.is_migrated,
        "undo_migration": record.is_migrated,
        "withdraw_consent": is_use and not record.is_within_department,
        "undo_consent_withdrawal": record.consent_ends_on is not None,
        "undo_provider_answer": is_use and not record.is_end and record.confirmation != Confirmation.PENDING,
    }
    return tuple(action for action, is_possible in possible.items() if is_possible)


def available_undo_actions(
    record: Any, allowed: Collection[str], entries: Iterable[HistoryEntry], today: date
) -> set[str]:
    """Return those `allowed` actions on a record (記録票) that have a step to undo or a consent to withdraw.

    `entries` is the record's history.
    """
    found = set(allowed) & set(possible_undo_actions(record))
    taken = {entry.action for entry in entries}
    for undo, step in reversals.FILLED_BY.items():
        if undo in found and not (step in taken and reversals.undoable_fields(record, undo)):
            found.remove(undo)
    if "undo_ending_answer" in found and answer_of(record) is None:
        found.remove("undo_ending_answer")
    if "withdraw_consent" in found and not consents.may_be_withdrawn(record, today):
        found.remove("withdraw_consent")
    return found


class UndoView(RemaindersMixin, RecordFormView):
    template_name = "web/step.html"
    context_object_name = "object"
    form_class: Any = UndoForm
    is_destructive = True


class UseStepView(UndoView):
    def setup(self, request: Any, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, kind=OUT_OF_PURPOSE, **kwargs)


class WithdrawConsentView(UseStepView):
    form_class = WithdrawConsentForm
    service = consents.withdraw_consent
    submit_label = "同意の撤回"
    explanation = localize_lazy(
        "提供課が同意を撤回し、この目的外利用を終了します。終了の案件は不要です。"
        "最終日より後に始まる変更も、効力を生じません。利用する課、提供課および情報公開課に通知します。"
    )
    success_message = "同意の撤回を登録し、通知しました。"
    error_fields = {consents.WrongLastDay: "ends_on"}


class UndoConsentWithdrawalView(UseStepView):
    service = consents.undo_consent_withdrawal
    submit_label = "同意の撤回の取消し"
    explanation = localize_lazy(
        "誤って登録した同意の撤回を取り消します。効力は、記録票の期間のとおりに戻ります。"
        "利用する課、提供課および情報公開課に通知します。"
    )
    success_message = "同意の撤回を取り消し、通知しました。"


class UndoProviderAnswerView(UseStepView):
    service = reversals.undo_provider_answer
    submit_label = "回答の取消し"
    explanation = "提供課としての確認または異議を取り消し、未回答に戻します。改めて確認するまで、案件は受理されません。"
    success_message = "提供課の回答を取り消しました。"

    @property
    def subject(self) -> Any:
        return self.object.proposal


class UndoRecordRemovalView(UndoView):
    service = reversals.undo_record_removal
    submit_label = "削除の取消し"
    explanation = "削除した記録票を、削除したときの内容で案件に戻します。"
    success_message = "記録票を案件に戻しました。"
    is_destructive = False

    @property
    def subject(self) -> Any:
        return self.object.proposal


class UndoEndingAnswerView(UndoView):
    service = reversals.undo_ending_answer
    submit_label = "回答の取消し"
    explanation = "「終了する」の回答を取り消します。事業を継続するかどうかの確認は、未回答に戻ります。"
    success_message = "「終了する」の回答を取り消しました。"


class UndoContractView(UndoView):
    form_class = EmptyFieldsForm
    service = reversals.undo_contract
    submit_label = "契約内容の取消し"
    explanation = (
        "受理の後に登録した項目を、空欄に戻します。再委託は、承諾日が登録の前に戻ります。"
        "正しい内容は、改めて登録できます。"
    )
    success_message = "選択した項目を空欄に戻しました。"
    undo = "undo_contract"

    def form_options(self) -> dict[str, Any]:
        record, shown = self.object, in_words_of(self.object)
        lines = {
            name: f"{kind_of(record).label_of(name)}：{shown(name, getattr(record, name))}"
            for name in reversals.undoable_fields(record, self.undo)
        }
        return {"choices": [(name, Truncator(line).chars(60)) for name, line in lines.items()]}


class UndoCompletionView(UndoContractView):
    service = reversals.undo_completion
    submit_label = "追加入力の取消し"
    explanation = "追加入力した項目を、空欄に戻します。正しい内容は、改めて追加入力できます。"
    undo = "undo_completion"


class UndoMigrationView(UndoView):
    service = reversals.undo_migration
    submit_label = "移行の取消し"
    explanation = (
        "誤って、または重複して移行した記録票を、一覧と件数から除きます。記録票は「取下げ」として残ります。"
        "必要な場合は、改めて登録または取込みができます。実施中の状況調査は、「対象を更新」で反映します。"
    )
    success_message = "移行を取り消しました。"
