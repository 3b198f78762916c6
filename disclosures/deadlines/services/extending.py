"""延長と期限の特例: the ward takes longer, and has said so in time (法第83条第2項, 第84条 and what matches them)."""

from datetime import date

from django.db import transaction

from disclosures.cases.services.rows import locked, require_day
from disclosures.deadlines.services.deadlines import recount
from disclosures.deadlines.services.notices import enter_term
from disclosures.decisions.outcomes import is_decided_in_full
from disclosures.models import DisclosureRequest, LetterKind
from history.errors import DomainError
from history.writing import Actor


class NothingExtended(DomainError):
    """延長なし: there is neither an extension nor a notice of 84条 to take back."""

    default_message = "延長も期限の特例も、通知していません。"


@transaction.atomic
def extend_request(
    case: DisclosureRequest,
    *,
    extended_on: date,
    extension_reason: str,
    lock: int,
    on: date,
    actor: Actor,
    extension_days: int | None = None,
    sends_later: bool | None = None,
) -> DisclosureRequest:
    """決定の期限の延長: told on `extended_on` or, with `sends_later`, by a letter; a second time mends it.

    Without `extension_days` those entered before hold, else all that the policy allows. Raises StaleEdit, WrongDay,
    NoExtension, WrongExtensionDays, NoticeTooLate.
    """
    case = locked(case, actor, "extend_request")
    case.check_lock(lock)
    require_day(case, "延長を通知した日", extended_on, on)
    is_new_end = extension_days not in (None, case.extension_days)
    enter_term(case, LetterKind.EXTENSION, extended_on, sends_later, is_new_end=is_new_end)
    case.extension_reason = extension_reason
    if extension_days is not None:
        case.extension_days = extension_days
    return _saved(case, actor, "extend_request")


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
    sends_later: bool | None = None,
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
    """延長・期限の特例の取消し: the days are those of the policy again. Raises ReasonRequired, NothingExtended."""
    case = locked(case, actor, "take_back_extension")
    if case.extended_on is None and case.mass_notified_on is None:
        raise NothingExtended
    case.extended_on = case.mass_notified_on = case.rest_by = case.extension_days = None
    case.is_notice_unsent = case.term_entered_on = None
    case.extension_reason = case.mass_reason = ""
    case.lock += 1
    return _saved(case, actor, "take_back_extension", reason)


def _saved(case: DisclosureRequest, actor: Actor, action: str, reason: str = "") -> DisclosureRequest:
    if is_decided_in_full(case):
        raise DomainError("決定を通知した請求です。決定の見直しに期限はなく、期限は変更できません。")
    recount(case)
    return case.store_as(actor, action=action, reason=reason)
