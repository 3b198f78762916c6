"""延長と期限の特例: the ward takes longer, and has said so in time (法第83条第2項, 第84条 and what matches them)."""

from datetime import date

from django.db import transaction

from disclosures.cases.services.rows import WrongDay, locked, require_day
from disclosures.deadlines.notice_dates import date_if_sent
from disclosures.deadlines.services.deadlines import policy_of, recount
from disclosures.deadlines.services.notice_dates import enter_term
from disclosures.deadlines.terms import WrongExtensionDays
from disclosures.decisions.outcomes import is_decided_in_full
from disclosures.models import DisclosureRequest, LetterKind
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor


@transaction.atomic
def extend_request(
    case: DisclosureRequest,
    *,
    extended_on: date,
    extension_reason: str,
    lock: int,
    on: date,
    actor: Actor,
    extension_days: int,
    sends_later: bool,
) -> DisclosureRequest:
    """決定の期限の延長: told on `extended_on` or, with `sends_later`, by a letter; a second time mends it.

    Raises StaleEdit, WrongDay, WrongTerm, WrongExtensionDays, NoticeTooLate.
    """
    case = locked(case, actor, "extend_request")
    case.check_lock(lock)
    require_day(case, "延長を通知した日", extended_on, on)
    is_new_end = extension_days != case.extension_days
    enter_term(case, LetterKind.EXTENSION, extended_on, sends_later, is_new_end=is_new_end)
    case.extension_reason = extension_reason
    case.extension_days = extension_days
    return _saved(case, actor, "extend_request")


@transaction.atomic
def extend_again(
    case: DisclosureRequest,
    *,
    extended_on: date,
    days: int,
    reason: str,
    sends_later: bool,
    lock: int,
    on: date,
    actor: Actor,
) -> DisclosureRequest:
    """再延長 by `days` more, with a notice of its own. The earlier one holds until that has left.

    Raises as `extend_request`.
    """
    case = locked(case, actor, "extend_again")
    case.check_lock(lock)
    require_day(case, "再延長を通知した日", extended_on, on)
    if (before := date_if_sent(case, "extended_on")) is None:
        raise DomainError("通知済みの延長がありません。通知する前の延長は、「延長の編集」で日数を変更します。")
    if extended_on <= before:
        raise WrongDay(f"再延長は、先の延長を通知した日（{format_date(before)}）の翌日以後に通知します。")
    so_far = case.extension_days or policy_of(case).extension_days
    earlier = {"on": str(before), "days": so_far, "entered_on": str(case.term_entered_on or before)}
    case.earlier_extensions = [*case.earlier_extensions, earlier]
    case.extended_on = case.term_entered_on = extended_on
    case.extension_days, case.extension_reason, case.is_notice_unsent = so_far + days, reason, sends_later
    return _saved(case, actor, "extend_again")


@transaction.atomic
def notify_mass(
    case: DisclosureRequest,
    *,
    mass_notified_on: date,
    rest_by: date,
    mass_reason: str,
    lock: int,
    on: date,
    actor: Actor,
    sends_later: bool,
) -> DisclosureRequest:
    """期限の特例の通知: a part within its days, the rest by `rest_by`. Raises as `extend_request`."""
    case = locked(case, actor, "notify_mass")
    case.check_lock(lock)
    require_day(case, "期限の特例を通知した日", mass_notified_on, on)
    enter_term(case, LetterKind.MASS, mass_notified_on, sends_later, is_new_end=rest_by != case.rest_by)
    case.rest_by, case.mass_reason = rest_by, mass_reason
    return _saved(case, actor, "notify_mass")


@transaction.atomic
def take_back_extension(case: DisclosureRequest, *, reason: str, actor: Actor) -> DisclosureRequest:
    """延長・期限の特例の取消し: the days are as before it, so of several extensions only the latest is taken back.

    Raises ReasonRequired, DomainError.
    """
    case = locked(case, actor, "take_back_extension")
    if case.extended_on is None and case.mass_notified_on is None:
        raise DomainError("延長も期限の特例も、通知していません。")
    case.extended_on = case.mass_notified_on = case.rest_by = case.extension_days = None
    case.is_notice_unsent = case.term_entered_on = None
    case.extension_reason = case.mass_reason = ""
    if case.earlier_extensions:
        *case.earlier_extensions, last = case.earlier_extensions
        told = case.history.filter(extended_on=last["on"]).exclude(is_notice_unsent=True).latest("history_id")
        case.extended_on, case.extension_days, case.extension_reason = (
            told.extended_on,
            last["days"],
            str(told.extension_reason),
        )
        case.is_notice_unsent, case.term_entered_on = told.is_notice_unsent, told.term_entered_on
    case.lock += 1
    return _saved(case, actor, "take_back_extension", reason)


def _saved(case: DisclosureRequest, actor: Actor, action: str, reason: str = "") -> DisclosureRequest:
    if is_decided_in_full(case):
        raise DomainError("決定を通知した請求です。決定の見直しに期限はなく、期限は変更できません。")
    if (earlier := case.earlier_extensions) and (case.extension_days or 0) <= earlier[-1]["days"]:
        raise WrongExtensionDays(
            f"先の延長（{earlier[-1]['days']}日）より多い日数を、合計の日数として入力してください。"
        )
    recount(case)
    return case.store_as(actor, action=action, reason=reason)
