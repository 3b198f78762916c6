"""Saves a bulk staff move (一括異動)."""

from collections.abc import Sequence
from datetime import date

from django.core.exceptions import ValidationError

from nerima_core.common import write_lock
from nerima_core.history.bulk import create_all_as, save_all_as
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization import rules
from nerima_core.organization.administrators import keeping_an_administrator
from nerima_core.organization.locks import lock_organization
from nerima_core.organization.models import ChangeKind, Department, HandOver, OrganizationChange
from nerima_core.organization.staff_moves import undo_log
from nerima_core.organization.staff_moves.hooks import followers
from nerima_core.organization.staff_moves.plans import Plan, StaffMoveLine

NOTHING_MOVES = "この表で変わる担当はありません。既に登録されていないか、異動の日が正しいかを確認してください。"


class PlanChanged(DomainError):
    """Raised when role assignments or departments have changed since the staff move was previewed."""

    default_message = "確認の後に、担当または組織が変更されました。内容を確認して、もう一度登録してください。"


@write_lock.named_transaction("一括異動")
def move_staff(lines: Sequence[StaffMoveLine], *, on: date, actor: Actor, reason: str, seen: str) -> OrganizationChange:
    """Validate and save a bulk staff move (一括異動), all or nothing. `seen` is the digest of the previewed plan.

    Raises ValidationError with the plan's errors, PlanChanged, ReasonRequired, NotPermitted.
    """
    rules.require_action(actor, "move_staff")
    lock_organization()
    there = set(Department.objects.as_of(on).values_list("pk", flat=True))
    if any(line.department and line.department.pk not in there for line in lines):
        raise PlanChanged
    plan = Plan(lines, on, actor=actor)
    if plan.faults or not plan.details:
        raise ValidationError([*plan.faults] or [NOTHING_MOVES])
    if seen != plan.digest:
        raise PlanChanged
    return save_plan(plan, WriteContext(actor, "move_staff", reason))


@keeping_an_administrator()
def save_plan(plan: Plan, write: WriteContext) -> OrganizationChange:
    """Save the plan's role assignments and hand-overs, and return the OrganizationChange that records them.

    An ending assignment that would start on or after the move date is cancelled instead of ended.
    """
    first, more = plan.moves[0].name, len(plan.moves) - 1
    title = f"{first}ほか{more:,}人" if more else first
    change = OrganizationChange(kind=ChangeKind.MOVES, on=plan.on, title=title, details="\n".join(plan.details))
    ending = [row for person in plan.people for row in person.ending]
    for row in ending:
        if row.valid_from and row.valid_from >= plan.on:
            row.is_cancelled = True
        else:
            row.valid_to = plan.on
    beginning = [row for person in plan.people for row in person.beginning]
    handed = [
        HandOver(before=one.user, after=one.successor, on=plan.on) for one in plan.people if one.user and one.successor
    ]
    for new in (*beginning, *handed):
        new.full_clean()
    with undo_log.recorded(change, write):
        save_all_as(ending, write.actor, action=write.action, reason=write.reason)
        create_all_as(beginning, write.actor, action=write.action, reason=write.reason)
        create_all_as(handed, write.actor, action=write.action, reason=write.reason)
        change.undo_log["followers"] = {one.code: one.save(plan.moves, plan.on, write) for one in followers()}
    return change
