"""The form for recording a request's fee."""

from typing import Any

from disclosures.cases.forms.parts import amount_box
from disclosures.execution.services.fees import scheduled_fee
from disclosures.models import DisclosureRequest
from nerima_core.web.forms import TwoColumnLockForm, date_field, textarea_field


class RequestFeeForm(TwoColumnLockForm):
    """A form for recording a request's fee (手数料), any waiver, and the day of payment."""

    request_fee = amount_box("手数料（円）", help_text="減免前の額です。")
    fee_waived = amount_box("減免額（円）", required=False)
    waiver_reason = textarea_field("減免の理由", 2, required=False)
    fee_paid_on = date_field("手数料の受領日", required=False)
    optional_notes = {"waiver_reason": "減免するときは必須", "fee_paid_on": "後で登録できます"}

    @classmethod
    def of(cls, case: DisclosureRequest) -> dict[str, Any]:  # type: ignore[override]
        """Return the form's initial values. The fee defaults to the ordinance's until one is stored."""
        return super().of(case) | {
            "request_fee": scheduled_fee(case) if case.request_fee is None else case.request_fee,
            "waiver_reason": case.opened("waiver_reason"),
        }
