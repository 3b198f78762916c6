"""The case page step that carries out a disclosure (開示の実施), and can close the request in the same submission."""

from disclosures.cases.open_points import refusals
from disclosures.cases.services.closing import awaited_executions
from disclosures.cases.views.closing import ClosingMixin
from disclosures.execution.forms.handover import ExecuteDisclosureForm
from disclosures.execution.views.afterwards import ExecuteDisclosureView
from disclosures.models import RequestStatus


class ExecuteAndClose(ClosingMixin, ExecuteDisclosureView):
    def ends_request(self, form: ExecuteDisclosureForm) -> bool:  # type: ignore[override]  # the view has this form
        case = self.subject
        if case.status == RequestStatus.OPEN or refusals(case) or case.fee_owed or form.leaves_some:
            return False
        return len(awaited_executions(case)) <= 1
