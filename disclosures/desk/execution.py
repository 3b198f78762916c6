"""開示の実施 at the desk: the same button may close the request."""

from django.db import transaction

from disclosures.cases.last_letter import is_finished, years_field
from disclosures.cases.open_points import refusals
from disclosures.cases.services.closing import awaited_executions, close_request
from disclosures.execution.forms.handover import ExecuteDisclosureForm
from disclosures.execution.views.afterwards import ExecuteDisclosureView
from disclosures.models import Execution, RequestStatus


class ExecuteAndClose(ExecuteDisclosureView):
    has_closed = False

    def get_form(self, form_class: object = None) -> ExecuteDisclosureForm:
        form: ExecuteDisclosureForm = super().get_form()
        case = self.subject
        is_last = not (refusals(case) or case.fee_owed or form.leaves_some) and len(awaited_executions(case)) <= 1
        if is_last and case.status != RequestStatus.OPEN:
            years = years_field(case)
            years.help_text = "翌年度の4月1日から起算します。空欄の場合は、請求を終了しません。"
            form.fields["retention_years"] = years
            form.optional_notes = form.optional_notes | {"retention_years": "あわせて終了するとき"}
        return form

    @transaction.atomic
    def perform(self, form: ExecuteDisclosureForm) -> Execution:
        execution: Execution = super().perform(form)
        years = form.cleaned_data.get("retention_years")
        if years and is_finished(execution.case, self.today):
            close_request(self.subject, retention_years=years, on=self.today, actor=self.user)
            self.has_closed = True
        return execution

    def get_success_message(self, result: Execution) -> str:
        return super().get_success_message(result) + ("請求を終了しました。" if self.has_closed else "")
