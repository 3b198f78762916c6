"""Add case notes (対応記録): calls, visits, and whether the data subject wants what their representative requested."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.cases.services.entries import enter
from disclosures.cases.services.rows import locked, require_day
from disclosures.models import WISH_NOTES, CaseNote, DisclosureRequest
from disclosures.models.reference import Authority, authority_of
from nerima_core.history.write_context import Actor


def is_by_mandate(case: DisclosureRequest) -> bool:
    """Return whether the request was made by an appointed representative (任意代理人)."""
    return case.requester_kind.is_representative and authority_of(case.requester_kind) == Authority.MANDATE


@transaction.atomic
def add_case_note(
    case: DisclosureRequest, *, kind: str, happened_on: date, text: str, on: date, actor: Actor
) -> CaseNote:
    """Add a note (対応記録) to a request. A repeated submission adds no duplicate.

    Raises WrongDay, ValidationError or CaseKeyErased.
    """
    action = "record_own_wish" if kind in WISH_NOTES else "add_case_note"
    case = locked(case, actor, action)
    require_day(case, "対応した日", happened_on, on)
    if kind in WISH_NOTES and not is_by_mandate(case):
        raise ValidationError({"kind": "本人の意思の確認は、任意代理人による請求について登録します。"})
    values = {"kind": kind, "happened_on": happened_on}
    note: CaseNote = enter(CaseNote(case=case), actor, action, values, {"text": text})[0]
    return note
