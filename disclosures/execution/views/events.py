"""Views that record and revoke a requester's application (申出), a payment, and the return of undelivered mail."""

from collections.abc import Iterator
from functools import partial

from disclosures.cases import prefetches
from disclosures.cases.closing_on_sending import lacks_only_money
from disclosures.cases.forms.parts import RemovalForm
from disclosures.cases.views.answering import RequestFormView
from disclosures.cases.views.closing import ClosingMixin
from disclosures.cases.views.rows import RemovalView, RowFormView
from disclosures.execution.copy_prices import handed_quantity
from disclosures.execution.forms.events import ApplicationForm, PaymentForm, TellCostForm
from disclosures.execution.handover_plans import HandoverPlan
from disclosures.execution.services import applications, payments, returns
from disclosures.execution.services.executing import LateApplication
from disclosures.models import Letter, PaymentKind
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.views.returns import CaseReturnView, Posting


class RecordApplicationView(RowFormView):
    form_class = ApplicationForm
    service = applications.record_application
    heading = "実施の方法や日の申出"
    submit_label = "申出を登録"
    success_message = "申出を登録しました。"
    template_name = "disclosures/conditional_form.html"
    rows = "outcomes"
    error_fields = {LateApplication: "is_late_excused"}

    def form_options(self) -> dict[str, object]:
        return {"plan": HandoverPlan(self.object, self.today)}


class RemoveApplicationView(RemovalView):
    heading = "実施の申出の取消し"
    explanation = "費用の受領と実施の記録は残ります。"
    rows = "applications"


class TellCostView(RowFormView):
    form_class = TellCostForm
    service = payments.tell_cost
    heading = "費用のお知らせ"
    submit_label = "金額と納付方法を知らせた"
    success_message = "費用を知らせたことを登録しました。"
    rows = "outcomes"

    def get_own_versions(self) -> dict[str, str]:
        return {"seen": str(HandoverPlan(self.object, self.today).cost)}

    def get_initial(self) -> dict[str, str]:
        return self.get_own_versions()

    def get_explanation(self) -> str:
        unpaid = HandoverPlan(self.object, self.today).unpaid
        return f"納付する額は、{unpaid:,}円です。" if unpaid else ""


class RecordPaymentView(ClosingMixin, RowFormView):
    """Page that records a payment for copies, or a waiver or refund if `?kind=` says so."""

    form_class = PaymentForm
    service = payments.record_payment
    success_message = "{view.title}を登録しました（{result.amount:,}円）。"
    rows = "outcomes"

    def prepare(self) -> None:
        named = str(self.url_query.get("kind", ""))
        self.kind = PaymentKind(named) if named in PaymentKind.values else PaymentKind.RECEIVED
        self.heading = f"費用の{self.kind.label}"
        self.submit_label = f"{self.heading}を登録"
        super().prepare()

    def form_options(self) -> dict[str, object]:
        return {"plan": HandoverPlan(self.object, self.today), "kind": self.kind}

    def ends_request(self, form: object) -> bool:
        return lacks_only_money(self.subject, self.today)


class RemovePaymentView(RowFormView):
    form_class = RemovalForm
    service = payments.remove_payment
    heading = "費用の登録の取消し"
    explanation = "{object}（{object.amount:,}円）を取り消します。申出と実施の記録は残ります。"
    submit_label = "取消しを確定"
    rows = "payments"


class RecordRequestReturnView(CaseReturnView, RequestFormView):
    paper_kind = Letter.PAPER_KIND

    def name_of(self, dispatch: Dispatch) -> str:
        return dispatch.title.removeprefix(self.object.number).strip()

    def get_postings(self) -> Iterator[Posting]:
        for execution in filter(returns.is_posted, prefetches.active_rows(self.object, "executions")):
            name = f"開示した文書の写し　{handed_quantity(execution)}".strip()
            yield Posting(
                f"copies-{execution.pk}", name, execution.executed_on, partial(returns.record_copy_return, execution)
            )
        yield from super().get_postings()


class RevokeCopyReturnView(RowFormView):
    form_class = RemovalForm
    service = returns.revoke_copy_return
    heading = "写しの返戻の取消し"
    submit_label = "送付済みに戻す"
    rows = "executions"
