"""受付票のパネル: what was written down when the request came in."""

from datetime import date
from typing import Any

from django.http import HttpRequest

from disclosures.cases import prefetches, special_rules
from disclosures.cases.responsible_organs import ResponsibleOrgans
from disclosures.cases.services.erasing import erasable_from
from disclosures.deadlines.services.deadlines import policy_of
from disclosures.deadlines.terms import last_after_disclosure
from disclosures.execution.services.fees import scheduled_fee
from disclosures.models import DisclosureRequest, RequestStatus
from nerima_core.organization import rules


def receipt_panel(request: HttpRequest, case: DisclosureRequest) -> dict[str, Any]:
    """受付票: its papers, and what is asked for where the person works on it and it can still be read."""
    reads = case.erased_on is None and rules.may_on(request.user, "read_request_subject", case)
    decides = case.status == RequestStatus.OPEN and rules.may(request.user, "decide_request")
    return {
        "subject": case.opened("subject") if reads else "",
        "information": case.opened("information") if reads else "",
        "special_notes": special_rules.notes(case, ResponsibleOrgans(case).bodies()) if decides else [],
        "has_fee": case.request_fee is not None or (case.closed_on is None and scheduled_fee(case) > 0),
        "waiver_reason": case.opened("waiver_reason") if reads else "",
        "proofs": prefetches.active_rows(case, "proofs"),
        "late_after": _late_after(case),
        "erasable_from": erasable_from(case),
    }


def _late_after(case: DisclosureRequest) -> date | None:
    """The day after which this 訂正 or 利用停止 should not have come; None where it was in time."""
    last = last_after_disclosure(policy_of(case), case.disclosed_on) if case.disclosed_on else None
    return last if last is not None and case.received_on > last else None
