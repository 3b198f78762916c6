"""Services by which the providing department withdraws its consent (同意の撤回) to an accepted out-of-purpose use.

The use ends on a given day, without a proposal. Every submitted version that reaches beyond that day stores it, so that
no later decision, correction or undo revives the use (`records.register.services.validity`). A change that the provider
confirms afterwards is a new consent.
"""

from datetime import date, timedelta

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization.models.departments import successors_on
from registry.records.models import Confirmation, OutOfPurposeUseVersion
from registry.records.proposals.services.errors import SamePairInForce
from registry.records.proposals.services.locks import lock_record, locked_record
from registry.records.proposals.services.notifications import notify
from registry.records.register.services.validity import end_with_consent, period_on_paper, put_into_force
from registry.records.states import FINAL, Status

Use = OutOfPurposeUseVersion
_GONE = (Status.WITHDRAWN, Status.REJECTED)


class WrongLastDay(DomainError):
    """Raised when the last day given for a consent withdrawal is too early, or would not shorten the use."""


def may_be_withdrawn(use: Use, today: date) -> bool:
    """Return whether an out-of-purpose use's page should offer to withdraw the data-providing department's consent."""
    return not use.is_end and use.consent_ends_on is None and (use.valid_to is None or use.valid_to > today)


@transaction.atomic
def withdraw_consent(use: Use, *, ends_on: date, reason: str, actor: Actor) -> Use:
    """Withdraw the provider's consent (同意の撤回), making `ends_on` the last day of the out-of-purpose use.

    A version that would begin later never takes effect. Raises DomainError, WrongLastDay.
    """
    use, versions = _lock(use, "withdraw_consent", actor)
    if use.consent_ends_on is not None:
        raise DomainError(
            f"同意の撤回（{format_date(use.consent_ends_on)}まで）は、既に登録されています。"
            "日付を改める場合は、先に「同意の撤回の取消し」を行ってください。"
        )
    after = ends_on + timedelta(days=1)
    provided = [one for one in versions if _rests_on_consent(one) and _has_same_provider(one, use)]
    earliest = min([timezone.localdate(), *(one.valid_from for one in provided if one.valid_from)])
    if ends_on < earliest:
        raise WrongLastDay(f"利用できる最終日は、{format_date(earliest)}以後の日にしてください。")
    reaching = [one for one in provided if _reaches(period_on_paper(one)[1], after)]
    reaching = [one for one in reaching if _reaches(one.consent_until, after)]
    if not any(_reaches(one.valid_to, after) for one in reaching if one.status not in _GONE):
        raise WrongLastDay("この目的外利用は、その日までに終了します。終了する日より前の日にしてください。")
    for version in reaching:
        version.refresh_from_db()  # ending the previous version may have changed this one
        version.consent_ends_on, version.consent_end_reason = ends_on, reason.strip()
        version.lock += 1
        end_with_consent(version, actor=actor, action="withdraw_consent", reason=reason)
    _notify(use, f"の同意を、提供課が撤回しました。利用できるのは{format_date(ends_on)}までです。", reason, actor)
    return Use.objects.get(pk=use.pk)


@transaction.atomic
def undo_consent_withdrawal(use: Use, *, reason: str, actor: Actor) -> Use:
    """Undo a consent withdrawal (同意の撤回の取消し), so that the use runs for its stated period.

    If an earlier withdrawal gave a later last day, that day applies again. Raises DomainError.
    """
    use, versions = _lock(use, "undo_consent_withdrawal", actor)
    if use.consent_ends_on is None:
        raise DomainError("この目的外利用には、同意の撤回が登録されていません。")
    for version in (one for one in versions if one.consent_ends_on == use.consent_ends_on):
        version.refresh_from_db()
        # An earlier withdrawal with a later last day applies again.
        rows = version.history.filter(Q(consent_ends_on=None) | Q(consent_ends_on__gt=use.consent_ends_on))
        before = rows.order_by("-history_id").first() or Use()
        version.consent_ends_on, version.consent_end_reason = before.consent_ends_on, before.consent_end_reason
        version.lock += 1
        if version.has_effect:
            try:
                put_into_force(version, actor=actor, action="undo_consent_withdrawal", reason=reason)
            except SamePairInForce as refusal:
                raise DomainError(
                    "同じ業務の間の目的外利用が別の記録票で有効になっており、期間が重なるため取り消せません。"
                    "先に、その記録票の受理または結果を取り消してください。"
                ) from refusal
        else:
            version.save_as(actor, action="undo_consent_withdrawal", reason=reason)
    _notify(use, "について、提供課の同意の撤回が取り消されました。", reason, actor)
    return Use.objects.get(pk=use.pk)


def _lock(use: Use, action: str, actor: Actor) -> tuple[Use, list[Use]]:
    """Lock an out-of-purpose use record and check the permission.

    Return it and all its versions, locked, by first day.
    """
    use = locked_record(use, actor, action)
    versions = [lock_record(one) for one in Use.objects.filter(use=use.use_id).only("proposal").order_by("pk")]
    return use, sorted(versions, key=lambda one: period_on_paper(one)[0] or date.max)


def _reaches(end: date | None, day: date) -> bool:
    return end is None or end > day


def _rests_on_consent(version: Use) -> bool:
    """Return whether a version of an out-of-purpose use depends on the consent of the department providing the data.

    Withdrawing the consent must then apply to it. Unsubmitted versions and ends (終了) do not. Rejected versions do, as
    do withdrawn ones that the provider had confirmed, because an undo may revive them without asking it again.
    """
    is_revivable = version.status == Status.WITHDRAWN and version.confirmation == Confirmation.CONFIRMED
    return not version.is_end and (version.status in FINAL or is_revivable)


def _has_same_provider(version: Use, use: Use) -> bool:
    """Return whether two versions of an out-of-purpose use get their data from the same department or activity.

    Reorganizations are followed. A change may have switched to another department's data, over which this provider has
    no say.
    """
    if version.providing_department_id == use.providing_department_id:
        return True
    if use.providing_activity_id is not None and version.providing_activity_id == use.providing_activity_id:
        return True
    one, other, today = version.providing_department, use.providing_department, timezone.localdate()
    return bool(one and other and {*successors_on(one, today)} & {*successors_on(other, today)})


def _notify(use: Use, words: str, reason: str, actor: Actor) -> None:
    sides = [one for one in (use.owner, use.providing_department) if one is not None]
    text = f"目的外利用「{use}」{words}理由：{reason.strip()}"
    notify(sides, text, use.get_absolute_url(), actor=actor, office=True)
