"""After a grant: its 実施 is recorded, and who had been given what was corrected is told, or not with a reason."""

from collections.abc import Sequence
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.cases.services.entries import enter, write
from disclosures.cases.services.rows import WrongDay, locked, locked_row, require, require_day
from disclosures.execution.corrections_and_suspensions import remedied_on, remedies_of
from disclosures.execution.recipients import Recipient, corrected_on
from disclosures.models import DisclosureRequest, RecipientNotice, Referral
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.services import tell
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Role

NOBODY = "提供先なし"


class NothingCorrected(DomainError):
    """訂正の決定なし: only of what was corrected others are told."""

    default_message = "訂正する決定がないため、提供先への通知はありません。"


@transaction.atomic
def record_remedy(holder: Referral | DisclosureRequest, *, day: date | None, on: date, actor: Actor) -> None:
    """訂正・利用停止の実施: the day on which `holder` did it; None takes a false entry back. Raises DomainError."""
    is_department = isinstance(holder, Referral)
    action = "record_remedy" if is_department else "record_request_remedy"
    case = locked(holder.case if isinstance(holder, Referral) else holder, actor, action)
    remedy = next((one for one in remedies_of(case) if one.holder == holder), None)
    if remedy is None or (case.closed_on and not remedy.is_owed):
        raise DomainError("ここで実施を登録する決定はありません。請求の対応の手順を確認してください。")
    require(actor, action, remedy.holder, case)
    if day is not None and not remedy.granted_on <= day <= on:
        raise WrongDay(f"実施した日は、決定または裁決の日（{format_date(remedy.granted_on)}）から本日までの日です。")
    for user in set(holders([Role.OFFICE], on)) - {actor} if is_department and day and remedy.is_owed else ():
        tell(user, mailable(f"{case}の実施を、所管課が登録しました。"), case.get_absolute_url())
    write(remedy.holder, actor, action, {"remedied_on": day}, {})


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
        require_remedied(row, notified_on, on)
    return write(row, actor, "tell_recipient", {"notified_on": notified_on, "needless_reason": needless_reason}, {})


def require_remedied(row: RecipientNotice, notified_on: date, on: date) -> None:
    """Raise as `tell_recipient` does for this day."""
    require_day(row.case, "通知した日", notified_on, on)
    if notified_on < (corrected_on(row.case) or date.min):
        raise ValidationError({"notified_on": "通知した日が、訂正を決定した日より前です。"})
    if notified_on < (remedied_on(row.case) or date.max):
        message = "提供先には、訂正を実施した日以後に通知します。決定の通知と、訂正の実施の登録を確認してください。"
        raise ValidationError({"notified_on": message})
