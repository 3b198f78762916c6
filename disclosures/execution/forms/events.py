"""Forms for what happens between the decision notice and the handover, such as applications and payments."""

from typing import Any

from django import forms
from django.forms.boundfield import BoundField

from disclosures.cases.forms.parts import RemovalForm, amount_box
from disclosures.execution.forms.handover import early_day_field, method_field
from disclosures.execution.handover_plans import HandoverPlan
from disclosures.execution.payment_balances import is_self_paid
from disclosures.models import AT_THE_COUNTER, Execution, Method, PaymentKind
from nerima_core.common.explicit_answers import question
from nerima_core.web.forms import TwoColumnForm, date_field

_KEPT = "kept"


class TellCostForm(TwoColumnForm):
    seen = forms.CharField(widget=forms.HiddenInput)  # the cost that the page showed


class ApplicationForm(TwoColumnForm):
    method = method_field()
    applied_on = date_field("申出のあった日")
    wished_on = date_field("来庁を希望する日", required=False)
    postage = amount_box("送付に要する費用（円）", required=False)
    copy_cost = amount_box(
        "写しの作成に要する費用（円）",
        required=False,
        help_text="空欄の場合は、枚数と単価から計算します。一部の写しの枚数は、交付の際に入力します。",
    )
    is_late_excused = forms.BooleanField(label="申出が期限後となったことに正当な理由がある", required=False)
    is_early_confirmed = early_day_field()

    SECTIONS = (("一部の写しのみを求めるとき、単価の登録がないとき", ("copy_cost",)),)
    optional_notes = {"postage": "送付のときは必須"}

    def __init__(self, *args: Any, plan: HandoverPlan, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.plan = plan
        self.opens_all = plan.cost is None
        self.fields["applied_on"].initial = plan.today
        if (postage := plan.postage(Method.SENDING)) is not None:
            self.fields["postage"].initial = postage
            self.fields["postage"].help_text = "案内済みの額です。"

    @property
    def first_fields(self) -> list[BoundField]:
        """The fields shown first. A confirmation checkbox appears only once an error requires it or it is checked."""
        confirmations = ("is_late_excused", "is_early_confirmed")
        return [
            field for field in super().first_fields if field.name not in confirmations or field.errors or field.data
        ]

    def clean(self) -> dict[str, Any]:
        given = self.cleaned_data
        wished_on = given.get("wished_on") if given.get("method") in AT_THE_COUNTER else None
        is_confirmed = given.pop("is_early_confirmed", False)
        if wished_on and not is_confirmed and (why := self.plan.why_early(wished_on)):
            self.add_error("is_early_confirmed", f"{why}日付を改めるか、チェックを入れてください。")
        return given


class PaymentForm(TwoColumnForm):
    amount = amount_box("金額（円）")
    paid_on = date_field("受領した日")
    seen = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, plan: HandoverPlan, kind: PaymentKind, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.kind = kind
        account = plan.account
        self.expected = account.refundable if kind == PaymentKind.REFUNDED else account.owed or plan.unpaid
        self.fields["amount"].label = f"{kind.label}した額（円）"
        self.fields["paid_on"].label = f"{kind.label}した日"
        self.initial = {"amount": self.expected or None, "paid_on": plan.today, "seen": len(account.payments)}
        if self.expected:
            name = "過納" if kind == PaymentKind.REFUNDED else "未納"
            self.fields["amount"].help_text = f"{name}の額は{self.expected:,}円です。"

    def clean_amount(self) -> int:
        amount: int = self.cleaned_data["amount"]
        if self.kind == PaymentKind.WAIVED and self.expected is not None and amount > self.expected:
            raise forms.ValidationError(f"減免できるのは、未納の{self.expected:,}円までです。")
        return amount

    def arguments(self) -> dict[str, Any]:
        return self.cleaned_data | {"kind": self.kind}


class RemoveExecutionForm(RemovalForm):
    def __init__(self, *args: Any, execution: Execution, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if is_self_paid(execution):
            choices = [(_KEPT, "受領の記録は残す"), ("removed", "受領も取り消す")]
            self.fields["payment"] = question(f"あわせて登録した費用{execution.fee:,}円", choices)

    def arguments(self) -> dict[str, Any]:
        return {"reason": self.cleaned_data["reason"], "keeps_payment": self.cleaned_data.get("payment") == _KEPT}
