"""The page for recording an outsourcing's signed contract or, with `?stage=end`, the return of its data."""

from typing import Any

from django.http import Http404

from nerima_core.history import conflicts
from nerima_core.history.errors import StaleEdit
from registry.records.contracts.forms.contracts import ContractForm
from registry.records.contracts.services import contracts
from registry.records.partners.undecided_partners import may_be_named
from registry.records.proposals.views.base import RecordFormView
from registry.records.sheets.values import OPEN_END, written


class RecordContractView(RecordFormView):
    form_class = ContractForm
    service = contracts.record_contract
    success_message = "記録票に登録しました。"

    @property
    def is_ending(self) -> bool:
        return self.request.GET.get("stage") == "end" and contracts.has_contract(self.object)

    @property
    def title(self) -> str:
        return "返還・廃棄の確認" if self.is_ending else "契約内容の登録"

    @property
    def submit_label(self) -> str:  # type: ignore[override]
        return "証明書の受領を登録" if self.is_ending else "契約内容を登録"

    @property
    def names(self) -> list[str]:
        if self.is_ending:
            return contracts.empty_contract_fields(self.object, contracts.ENDING)
        return contracts.missing_signing_fields(self.object)

    def get_object(self) -> Any:
        record = super().get_object()
        if not (contracts.has_contract(record) or may_be_named(record)):
            raise Http404
        return record

    def get_explanation(self) -> str:
        state = "未入力の項目を登録します。" if self.names else "すべて登録済みです。"
        if not contracts.has_contract(self.object):
            return "未定の相手方を登録します。"
        start = written(self.object.contract_from or self.object.first_day).removesuffix(OPEN_END)
        contract = f"「{self.object.partner_name}」との、{start}からの契約です。"
        return f"{contract}{state}登録済みの内容は、変更の案件または正誤で修正します。"

    def get_back_url(self) -> str:
        return str(self.object.proposal.get_absolute_url())

    def form_options(self) -> dict[str, Any]:
        return {"record": self.object, "names": self.names}

    def compare(self, form: Any, conflict: StaleEdit) -> list[conflicts.Difference]:
        """Add the edit conflict to the form as an error, and return no differences.

        A field that somebody else filled in meanwhile is no longer on the form, so there is nothing to compare.
        """
        conflicts.add_stale_edit_error(form, conflict)
        return []
