"""The view that records a request's fee (手数料) and its waiver."""

from disclosures.cases.views.answering import RequestFormView
from disclosures.execution.forms.fees import RequestFeeForm
from disclosures.execution.services import fees


class RecordRequestFeeView(RequestFormView):
    form_class = RequestFeeForm
    service = fees.record_request_fee
    heading = "手数料と減免"
    submit_label = "手数料を登録"
