"""異動・引継ぎ・代理: people who move on a day, and those who stand in for an absent head."""

from datetime import date, timedelta

from django.db import transaction
from django.db.models import Q, QuerySet

from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_organization
from nerima_core.organization.models import Assignment, Department, Role, User
from nerima_core.organization.staff_moves.plans import Plan, StaffMoveLine
from nerima_core.organization.staff_moves.services import save_plan
from nerima_core.organization.staff_moves.staff import Staff


def ending_charges(user: User, on: date) -> QuerySet[Assignment]:
    """異動で終了する担当: what the person holds on the day before and would hold on `on` too, under whatever name."""
    staff = Staff(on)
    return Assignment.objects.filter(pk__in=[row.pk for row in staff.of(user.pk) if staff.is_from_before(row)])


def plan_hand_over(
    user: User,
    *,
    on: date,
    actor: Actor,
    successor: User | None = None,
    new_department: Department | None = None,
    new_role: Role | None = None,
) -> Plan:
    """A table of one row. Roles that the person has been given from the day, as somebody's successor, stay."""
    line = StaffMoveLine(user, new_department if new_role else None, new_role or "", successor)
    return Plan([line], on, actor=actor, keeps_entered=True)


@transaction.atomic
def hand_over(
    user: User,
    *,
    on: date,
    actor: Actor,
    reason: str,
    successor: User | None = None,
    new_department: Department | None = None,
    new_role: Role | None = None,
) -> list[Assignment]:
    """異動: all charges of `user` end on `on` and go on with `successor`, who continues the open work from that day.

    A 代理 that the person holds, or that others hold for them, ends. `new_department` and `new_role` are the charge
    that the person begins on that day. Answers the charges that began. Raises DomainError, LastAdministrator,
    ReasonRequired, ValidationError.
    """
    rules.require_action(actor, "hand_over")
    lock_organization()
    if not ending_charges(user, on).exists():
        raise DomainError(f"{user.name}さんには、{format_date(on)}に終了できる担当がありません。")
    plan = plan_hand_over(
        user, on=on, actor=actor, successor=successor, new_department=new_department, new_role=new_role
    )
    save_plan(plan, WriteContext(actor, "hand_over", reason))
    return [row for person in reversed(plan.people) for row in person.beginning]


@transaction.atomic
def stand_in(
    charge: Assignment, *, deputy: User, valid_from: date, last_day: date, actor: Actor, reason: str
) -> Assignment:
    """代理: `deputy` acts as the head of `charge` from `valid_from` to `last_day`, both inclusive.

    Raises DomainError, ReasonRequired, ValidationError.
    """
    rules.require_action(actor, "stand_in")
    charge = Assignment.objects.select_for_update(of=("self",)).get(pk=charge.pk)
    end = last_day + timedelta(days=1)
    if not _is_head_throughout(charge, valid_from, end):
        raise DomainError("代理を登録できるのは、その期間を通じて課長である職員のみです。")
    standing = Assignment.objects.filter(
        user=deputy, department=charge.department, role=charge.role, stands_in_for=charge.user
    )
    begun = Q(valid_from__isnull=True) | Q(valid_from__lt=end)
    if standing.filter(begun, Q(valid_to__isnull=True) | Q(valid_to__gt=valid_from)).exists():
        raise DomainError("この職員は、同じ期間に既に代理として登録されています。")
    assignment = Assignment(
        user=deputy,
        department=charge.department,
        role=charge.role,
        valid_from=valid_from,
        valid_to=end,
        stands_in_for=charge.user,
    )
    return assignment.store_as(actor, action="stand_in", reason=reason)


def move_charge(
    charge: Assignment, successor: Department | None, *, on: date, actor: Actor, reason: str
) -> Assignment | None:
    """組織改正による担当の移動: the charge ends on `on` and goes on in the successor; None when it only ends.

    One that would begin later begins in the successor; without a successor it ends on the day that it begins, which
    the database refuses, so that somebody decides about it first.
    """
    if successor is not None and charge.valid_from is not None and charge.valid_from >= on:
        return charge.store_as(actor, action="reorganize", reason=reason, department=successor)
    until = charge.valid_to
    charge.store_as(actor, action="reorganize", reason=reason, valid_to=on)
    if successor is None or _holds(charge.user, successor, charge.role, charge.stands_in_for_id, on):
        return None
    moved = Assignment(
        user=charge.user,
        department=successor,
        role=charge.role,
        valid_from=on,
        valid_to=until,
        stands_in_for=charge.stands_in_for,
    )
    return moved.store_as(actor, action="reorganize", reason=reason)


def _holds(user: User, department: Department, role: str, stands_in_for: int | None, on: date) -> bool:
    same = Assignment.objects.as_of(on).filter(user=user, department=department, role=role)
    return same.filter(valid_to__isnull=True, stands_in_for=stands_in_for).exists()


def _is_head_throughout(charge: Assignment, first: date, end: date) -> bool:
    if charge.role != Role.HEAD or charge.stands_in_for_id is not None:
        return False
    begun = charge.valid_from is None or charge.valid_from <= first
    return begun and (charge.valid_to is None or charge.valid_to >= end)
