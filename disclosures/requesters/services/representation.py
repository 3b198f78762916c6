"""Record or revoke a representative's loss of authority before the disclosure.

The request then counts as withdrawn (令第22条第4項, 第5項).
"""

from datetime import date

from django.db import transaction

from disclosures.cases.services.entries import write
from disclosures.cases.services.rows import locked, require_day
from disclosures.decisions.outcomes import SHOWING
from disclosures.decisions.services.deciding import remove_outcome, withdraw_request
from disclosures.execution.handovers import documents_left
from disclosures.kinds import RequestKind
from disclosures.models import DisclosureRequest, OutcomeKind, RequestStatus
from nerima_core.common.regime import Regime
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor

_REASON = "代理人の資格喪失の届出によるみなし取下げ（令第22条第5項）"


def may_lose_authority(case: DisclosureRequest) -> bool:
    """Return whether it can be recorded that the requester's representative has lost the authority to act for them.

    It can for a representative's disclosure request under the Act that has not already lapsed (`lapsed_on`). 令第29条
    excludes requests for correction (訂正) and suspension (利用停止).
    """
    is_disclosure = case.kind == RequestKind.DISCLOSURE and case.regime == Regime.ACT
    return is_disclosure and case.requester_kind.is_representative and case.lapsed_on is None


@transaction.atomic
def report_authority_loss(case: DisclosureRequest, *, reported_on: date, on: date, actor: Actor) -> DisclosureRequest:
    """Record that the representative has lost their authority (代理人の資格喪失の届出).

    The undecided part of the request counts as withdrawn, and nothing more is disclosed. Raises DomainError or
    WrongDay.
    """
    case = locked(case, actor, "report_authority_loss")
    if not may_lose_authority(case):
        raise DomainError("資格喪失の届出は、代理人による開示請求について、一度だけ登録できます。")
    require_day(case, "届出のあった日", reported_on, on)
    shown = case.outcomes.standing().filter(kind__in=SHOWING, is_replaced=False)
    if case.status == RequestStatus.OPEN:
        withdrawal = withdraw_request(case, withdrawn_on=reported_on, on=on, actor=actor, is_deemed=True)
        write(withdrawal, actor, "report_authority_loss", {}, {"reason": _REASON})
        case = withdrawal.case
    elif not shown.exclude(
        executions__in=case.executions.standing().filter(returned_on=None)
    ).exists() and not documents_left(case):
        raise DomainError("これから実施する開示がないため、取り下げたものとはみなされません。")
    case.authority_lost_on = reported_on
    case.lock += 1
    return case.store_as(actor, action="report_authority_loss")


@transaction.atomic
def revoke_authority_loss(case: DisclosureRequest, *, reason: str, actor: Actor) -> DisclosureRequest:
    """Revoke a representative's recorded loss of authority, and the withdrawal that it caused.

    Raises DomainError or ReasonRequired.
    """
    case = locked(case, actor, "revoke_authority_loss")
    if case.authority_lost_on is None:
        raise DomainError("資格喪失の届出は、登録されていません。")
    case.authority_lost_on = None
    case.lock += 1
    case.save_as(actor, action="revoke_authority_loss", reason=reason)
    for outcome in case.outcomes.standing().filter(kind=OutcomeKind.WITHDRAWN):
        if outcome.opened("reason") == _REASON:
            case = remove_outcome(outcome, reason=reason, actor=actor).case
    return case
