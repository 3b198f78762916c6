"""The page of a request's fee."""

from disclosures.forms.fees import RequestFeeForm
from disclosures.services import fees
from disclosures.views.answering import RequestFormView


class RecordRequestFeeView(RequestFormView):
    form_class = RequestFeeForm
    service = fees.record_request_fee
    heading = "手数料と減免"
