"""Look up and record the fee for a disclosure request, if the municipality's ordinance sets one (法第89条第2項)."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.cases.services.entries import write
from disclosures.cases.services.rows import locked, require_day
from disclosures.kinds import RequestKind
from disclosures.models import DisclosureRequest, FeeSchedule
from nerima_core.common.request_cache import request_cached
from nerima_core.history.write_context import Actor


@request_cached
def schedule_on(day: date) -> FeeSchedule | None:
    """Return the fee schedule in force on `day`, or None if the office has entered none."""
    schedule: FeeSchedule | None = FeeSchedule.objects.as_of(day).last()
    return schedule


def scheduled_fee(case: DisclosureRequest) -> int:
    """Return the request's fee in yen under the schedule in force when it was received; 0 if no fee applies."""
    schedule = schedule_on(case.received_on) if case.kind == RequestKind.DISCLOSURE else None
    return schedule.request_fee if schedule else 0


@transaction.atomic
def record_request_fee(
    case: DisclosureRequest,
    *,
    request_fee: int,
    fee_waived: int | None,
    waiver_reason: str,
    fee_paid_on: date | None,
    lock: int,
    on: date,
    actor: Actor,
) -> DisclosureRequest:
    """Record or correct the request's fee (手数料), with its waiver (減免) and payment date.

    Raises StaleEdit, WrongDay or ValidationError.
    """
    case = locked(case, actor, "record_request_fee")
    case.check_lock(lock)
    waived = fee_waived or 0
    if case.kind != RequestKind.DISCLOSURE:
        raise ValidationError({"request_fee": "手数料は、開示請求の場合のみ登録します。"})
    if waived > request_fee:
        raise ValidationError({"fee_waived": "減免額は、手数料の額以下にしてください。"})
    if waived and not waiver_reason.strip():
        raise ValidationError({"waiver_reason": "減免の理由を入力してください。"})
    if waiver_reason.strip() and not waived:
        raise ValidationError({"fee_waived": "減免額を入力するか、減免の理由を空欄にしてください。"})
    if fee_paid_on is not None:
        if waived == request_fee:
            raise ValidationError({"fee_paid_on": "納付する額がないため、受領日は空欄にしてください。"})
        require_day(case, "手数料の受領日", fee_paid_on, on)
    values = {"request_fee": request_fee, "fee_waived": waived or None, "fee_paid_on": fee_paid_on}
    write(case, actor, "record_request_fee", values, {"waiver_reason": waiver_reason})
    return case
