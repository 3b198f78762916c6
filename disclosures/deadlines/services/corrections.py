"""補正: what the ward asks to have put right; the deadline is counted anew with each step."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.cases.services.rows import locked, locked_row, require_day
from disclosures.deadlines.services.deadlines import deadline_of, save_recounted
from disclosures.deadlines.terms import WrongTerm
from disclosures.models import DisclosureRequest, RequestCorrection
from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import Actor


@transaction.atomic
def ask_request_correction(
    case: DisclosureRequest,
    *,
    text: str,
    asked_on: date,
    due_on: date | None,
    on: date,
    actor: Actor,
    sends_later: bool,
) -> RequestCorrection:
    """補正の求め: the clock stands still from `asked_on`, or with `sends_later` once its letter has left; `on`: today.

    Raises ValidationError (another one is open), WrongDay, WrongTerm (after the end).
    """
    case = locked(case, actor, "ask_request_correction")
    if case.corrections.standing().filter(corrected_on=None).exists():
        raise ValidationError(
            "完了していない補正があります。補正が届いたときは、先に補正の完了を登録してください。"
            "届かないときは、請求のページの「期限を改めて再度求める」を押します。"
        )
    require_day(case, "補正を求めた日", asked_on, on)
    if due_on is not None and due_on < asked_on:
        raise ValidationError({"due_on": "補正の期限は、補正を求めた日より後の日にしてください。"})
    if sends_later and (last := deadline_of(case).day) and asked_on > last:
        raise WrongTerm(f"補正は、期限（{format_date(last, 'weekday')}）までに求めます。")
    row = RequestCorrection(case=case, asked_on=asked_on, due_on=due_on, is_notice_unsent=sends_later)
    row.seal(text=text)
    row.store_as(actor, action="ask_request_correction")
    save_recounted(case, actor, "ask_request_correction")
    return row


@transaction.atomic
def settle_request_correction(
    row: RequestCorrection, *, corrected_on: date, on: date, actor: Actor, wording: str
) -> RequestCorrection:
    """補正の完了: the clock runs again; a second time mends it. `wording`: what is asked for now, where that changed.

    Raises ValidationError, WrongDay, WrongTerm.
    """
    row = locked_row(row, actor, "settle_request_correction")
    require_day(row.case, "補正された日", corrected_on, on)
    row.seal(wording=wording)
    row.store_as(actor, action="settle_request_correction", corrected_on=corrected_on)
    save_recounted(row.case, actor, "settle_request_correction")
    return row


@transaction.atomic
def take_back_request_correction(row: RequestCorrection, *, reason: str, actor: Actor) -> RequestCorrection:
    """補正の取消し: as if it had not been asked for. Raises ReasonRequired, WrongTerm (what followed was late then)."""
    row = locked_row(row, actor, "take_back_request_correction")
    row.store_as(actor, action="take_back_request_correction", reason=reason, is_removed=True)
    save_recounted(row.case, actor, "take_back_request_correction", reason)
    return row
