"""Declares the strike-out (取消し) of a request entered by mistake, which is allowed until something was
sent for it.
"""

from django.apps import apps
from django.db.models import Model, Q

from disclosures import models
from disclosures.models.requests import AboutRequest
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.files.models import KeptPaper
from nerima_core.history.related_objects import Relation
from nerima_core.organization.strike_outs import StrikeOut

_DISPATCHES = Dispatch.objects.filter(kind=models.Letter.PAPER_KIND)
_NEVER_SENT = _DISPATCHES.filter(status=Status.CANCELLED, sent_on=None, returns=[]).values("row")
# Rows of these models are struck out with the request only if they meet the condition. Any other row records an action
# towards an outside party, and blocks the strike-out.
_REMOVABLE_IF: dict[type[Model], Q] = {
    **dict.fromkeys((models.Execution, models.Appeal, models.RecipientNotice), Q(is_removed=True)),
    **dict.fromkeys((models.RequestCorrection, models.ThirdParty), Q(is_removed=True) | Q(is_notice_unsent=True)),
    **dict.fromkeys((models.Application, models.Payment), Q(is_removed=True)),
    models.Outcome: Q(is_removed=True) | Q(notified_on=None),
    models.Letter: ~Q(status=PaperStatus.ISSUED) | Q(pk__in=_NEVER_SENT),
}
_WAY_OUT = "相手方に行った手続がある請求は残します。その登録も誤りのときは、先にその登録や発出を取り消してください。"


def _strike_out_blocker(pk: int) -> str:
    first_term = Q(extended_on=None, mass_notified_on=None) | Q(is_notice_unsent=True, earlier_extensions=[])
    if models.DisclosureRequest.objects.filter(first_term, pk=pk, fee_paid_on=None):
        return ""
    return f"期限の延長、期限の特例または手数料の受領が登録されているため、取り消せません。{_WAY_OUT}"


REQUEST = StrikeOut(
    "strike_out_request",
    models.DisclosureRequest,
    _WAY_OUT,
    parts=[
        Relation(model, "case", _REMOVABLE_IF.get(model))
        for model in apps.get_models()
        if issubclass(model, AboutRequest)
    ],
    owners=[Relation(models.DisclosureRequest, "requester")],
    loose=lambda pk: [
        *_DISPATCHES.filter(case=pk),
        *KeptPaper.objects.filter(key__in=models.DisclosureRequest.objects.filter(pk=pk).values("key")),
    ],
    refusal=_strike_out_blocker,
)
