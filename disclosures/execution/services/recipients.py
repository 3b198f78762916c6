"""提供先への通知: who had been given what was corrected is listed, and told or not with a reason."""

from collections.abc import Sequence
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.cases.services.entries import enter, write
from disclosures.cases.services.rows import locked, locked_row, require_day
from disclosures.execution.recipients import Recipient, corrected_on
from disclosures.models import DisclosureRequest, RecipientNotice
from history.errors import DomainError
from history.writing import Actor

NOBODY = "提供先なし"


class NothingCorrected(DomainError):
    """訂正の決定なし: only of what was corrected others are told."""

    def __init__(self) -> None:
        super().__init__("訂正する決定がないため、提供先への通知はありません。")


@transaction.atomic
def list_recipients(
    case: DisclosureRequest, *, recipients: Sequence[Recipient], actor: Actor, none_reason: str = ""
) -> DisclosureRequest:
    """提供先の記入: each once, or how one knows that there is none. Raises NothingCorrected, ValidationError."""
    case = locked(case, actor, "list_recipients")
    if corrected_on(case) is None:
        raise NothingCorrected
    if bool(recipients) == bool(none_reason.strip()):
        raise ValidationError("提供先を選択するか、名称を入力してください。理由は、提供先がない場合のみ入力します。")
    if none_reason.strip():
        values = {"name": NOBODY, "needless_reason": none_reason}
        enter(RecipientNotice(case=case), actor, "list_recipients", values, {})
    for one in recipients:
        values = {"name": one.name, "provision": one.provision, "linkage": one.linkage}
        enter(RecipientNotice(case=case), actor, "list_recipients", values, {})
    return case


@transaction.atomic
def tell_recipient(
    notice: RecipientNotice, *, notified_on: date | None, needless_reason: str, on: date, actor: Actor
) -> RecipientNotice:
    """提供先への通知: the day, or why none is needed. Raises WrongDay, ValidationError."""
    row = locked_row(notice, actor, "tell_recipient")
    if notified_on is None and not needless_reason.strip():
        raise ValidationError("通知した日か、通知しない理由を入力してください。")
    if notified_on is not None:
        require_day(row.case, "通知した日", notified_on, on)
        if notified_on < (corrected_on(row.case) or date.min):
            raise ValidationError({"notified_on": "通知した日が、訂正を決定した日より前です。"})
    return write(row, actor, "tell_recipient", {"notified_on": notified_on, "needless_reason": needless_reason}, {})
