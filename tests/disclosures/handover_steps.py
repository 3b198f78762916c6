"""These steps of a request's state machine lie between the notice and the handing over."""

from collections import Counter

from disclosures.cases.services.entries import remove_row
from disclosures.execution.payment_balances import accounts_of
from disclosures.execution.services import applications, payments, returns
from tests.courses import step, usually
from tests.disclosures.course_steps import may_show, standing
from tests.disclosures.steps import executed, paid

_PAID = "disclosure edit_documents decide_request:kind=full notify_outcome record_application record_payment"
_RETURNED = f"{_PAID} post_copies close_request record_request_return"
HANDOVER_ROUTES = (
    f"{_RETURNED} execute_disclosure",
    f"{_RETURNED} revoke_copy_return",
    f"{_PAID} post_copies remove_application remove_payment",
)


class HandoverSteps:
    @step(standing("outcomes"), may_show, method=["sending", "copy"])
    def record_application(self, outcome, method):
        applications.record_application(outcome, method=method, applied_on=self.day, postage=110, **self.by)

    @step(standing("applications"))
    def remove_application(self, application):
        remove_row(application, action="remove_application", **self.why)

    @step(standing("outcomes"), may_show, kind=usually("received", "waived", "refunded"), amount=[140, 20])
    def record_payment(self, outcome, kind, amount):
        paid(outcome, amount, kind=kind, paid_on=self.day, **self.by)

    @step(standing("payments"))
    def remove_payment(self, payment):
        payments.remove_payment(payment, **self.why)

    @step(standing("outcomes"), may_show)
    def post_copies(self, outcome):
        documents = list(outcome.documents.standing())
        executed(outcome, method="sending", fee=140, executed_on=self.day, documents=documents, **self.by)

    @step(standing("executions"), returns.is_posted, weight=2)
    def record_request_return(self, execution):
        returns.record_copy_return(execution, returned_on=self.day, **self.by)

    @step(standing("executions"), lambda row: row.returned_on)
    def revoke_copy_return(self, execution):
        returns.revoke_copy_return(execution, **self.why)

    def the_money_adds_up(self, case):
        money = Counter()
        for payment in case.payments.standing():
            money[payment.kind] += payment.amount
        kept = money["received"] - money["refunded"]
        executions = case.executions.standing()
        balance = sum(account.refundable - account.owed for account in accounts_of(case))
        assert kept - sum(row.fee for row in executions) == balance
        assert sum(row.fee for row in executions if row.paid_on) <= kept
