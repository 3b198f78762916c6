"""Sends the office's safeguards reminders (督促), and sends the self-check to newly created sections."""

from collections.abc import Collection, Iterable
from datetime import date, datetime

from django.db import transaction
from django.utils import timezone

from nerima_core.common import error_isolation, municipality
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.notices.mail_text import with_note
from nerima_core.notices.services import tell
from nerima_core.organization import features
from nerima_core.organization.charge_holders import SECTION_STAFF, holders
from oversight.safeguards.board.rows import BoardRow, board_of
from oversight.safeguards.models import Duty, SafeguardPlan, SafeguardReminder
from oversight.safeguards.services.plans import send_self_checks
from oversight.safeguards.services.rows import locked, require_open
from registry.records.surveys.services.campaigns import Reminded

_ACTION = "remind_safeguards"


@transaction.atomic
def remind_safeguards(
    plan: SafeguardPlan, *, departments: Collection[int], note: str, actor: Actor, on: date
) -> Reminded:
    """Send a reminder to each of `departments` that has outstanding duties and was not yet reminded on that day.

    A department with no clerk, head or IT staff is only named in the result. Raises DomainError if none is reminded.
    """
    plan = locked(plan, actor, _ACTION)
    require_open(plan)
    rows = [row for row in board_of(plan.fiscal_year, on).rows if row.department.pk in departments and row.owed]
    result = _remind(plan, [row for row in rows if row.reminded_on != on], note, actor, on)
    if not result.departments:
        raise DomainError(str(result) if result.without else "選択した課は、完了しているか、本日既に督促しています。")
    return result


def follow_up(now: datetime) -> None:
    """Send the self-check of each open safeguards plan that has one to the sections that lack it, such as new ones.

    Runs nightly. Does nothing if the self-check feature is switched off.
    """
    municipality.current()  # a background job has not yet loaded which features are on
    if not features.is_on(Duty.SELF_CHECK):
        return
    day = timezone.localdate(now)
    error_isolation.each(SafeguardPlan.objects.filter(closed_on=None), lambda plan: _follow_up(plan, day))


@transaction.atomic
def _follow_up(plan: SafeguardPlan, day: date) -> None:
    plan = locked(plan, SYSTEM, _ACTION)
    send_self_checks(plan, actor=SYSTEM, on=day)


def _remind(plan: SafeguardPlan, rows: Iterable[BoardRow], note: str, actor: Actor, on: date) -> Reminded:
    told, without = 0, []
    for row in rows:
        people = holders(SECTION_STAFF, on, row.department)
        text = with_note(f"{plan}に、未完了のものがあります。", f"{row.outstanding_text}。{note}")
        if not people:
            without.append(row.department.full_name)
            continue
        for user in (one for one in people if one != actor):
            tell(user, text, row.url)
        SafeguardReminder(plan=plan, department=row.department).store_as(
            actor, action=_ACTION, reminded_on=on, text=text
        )
        told += 1
    return Reminded(told, without)
