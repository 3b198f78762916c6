"""開示の実施 at the desk: the same button may close the request."""

from copy import deepcopy

from django import forms
from django.db import transaction

from disclosures.cases.forms.closing import CloseForm
from disclosures.cases.open_points import refusals
from disclosures.cases.services.closing import awaited_executions, close_request
from disclosures.cases.views.closing import usual_years
from disclosures.execution.forms.afterwards import POSTING, ExecuteDisclosureForm
from disclosures.execution.views.afterwards import ExecuteDisclosureView
from disclosures.models import Execution, Method

_UNUSUAL = ("applied_on", "is_late_excused", "waived", "file")


class ExecuteAndClose(ExecuteDisclosureView):
    submit_label = "実施を登録"

    def get_form(self, form_class: object = None) -> ExecuteDisclosureForm:
        form: ExecuteDisclosureForm = super().get_form()
        case, fields = self.subject, form.fields
        if fields["sheets"].initial:
            fields["method"].initial = case.wished_method or Method.COPY
        fields["paid_on"].initial = self.today if fields["fee"].initial else None
        if not (refusals(case) or case.fee_owed or form.leaves_some) and len(awaited_executions(case)) == 1:
            fields["closes"] = forms.BooleanField(label="あわせて請求を終了する", required=False, initial=True)
            fields["retention_years"] = years = deepcopy(CloseForm.base_fields["retention_years"])
            years.required, years.initial = bool(form.data.get("closes")), usual_years(case)
            form.optional_notes = form.optional_notes | {"retention_years": "終了するときは必須"}
        form.SECTIONS = (POSTING, ("申出、減免、PDFの検査", _UNUSUAL))  # type: ignore[assignment]
        form.opens_all = case.wished_method == Method.ONLINE and not form.offers
        return form

    @transaction.atomic
    def perform(self, form: ExecuteDisclosureForm) -> Execution:
        execution: Execution = super().perform(form)
        if form.cleaned_data.get("closes"):
            years = form.cleaned_data["retention_years"]
            close_request(self.subject, retention_years=years, on=self.today, actor=self.user)
        return execution
