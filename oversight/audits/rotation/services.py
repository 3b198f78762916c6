"""Services that create, change, cancel and restore an audit rotation plan."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.common import fiscal_year
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import locks, rules
from nerima_core.organization.models import Department, Ward
from oversight.audits.models import AuditRotation, AuditTurn
from oversight.audits.plan_access import require_plan_access
from oversight.audits.rotation.schedule import Schedule


@transaction.atomic
def plan_rotation(*, first_year: int, years: int, actor: Actor, on: date) -> AuditRotation:
    """Create a rotation plan (中期監査計画) and spread the sections evenly over its remaining years, most urgent first.

    A section that was audited since `first_year`, or has an audit planned in the first remaining year, gets that
    audit's year. Raises ValidationError, or DomainError if the years overlap another plan.
    """
    rules.require_action(actor, "plan_rotation")
    rotation = AuditRotation(first_year=first_year, years=years)
    rotation.clean_fields()
    coming = [year for year in rotation.span if year >= fiscal_year.of(on)]
    if not coming:
        raise ValidationError({"years": "計画の期間が既に終了しています。今年度以後を含む期間にしてください。"})
    _require_free_years(rotation)
    rotation.store_as(actor, action="plan_rotation")
    lines = Schedule(max(on, fiscal_year.first_day(first_year))).lines(with_concerns=True)
    turns = {
        line.department: audit.fiscal_year
        for line in lines
        for audit in (line.planned, line.last)
        if audit and audit.fiscal_year in rotation.span
    }
    taken = list(turns.values())
    share = -(-(len(lines) - sum(year not in coming for year in taken)) // len(coming))
    places = [year for year in coming for _ in range(share - taken.count(year))]
    waiting = sorted((line for line in lines if line.department not in turns), key=lambda line: line.urgency)
    turns |= {line.department: year for line, year in zip(waiting, places, strict=False)}
    for department, year in turns.items():
        AuditTurn(rotation=rotation, department=department, fiscal_year=year).save_as(actor, action="plan_rotation")
    return rotation


@transaction.atomic
def assign_turn(
    rotation: AuditRotation, *, department: Department, year: int | None, lock: int, reason: str, actor: Actor
) -> AuditTurn:
    """Set the fiscal year in which the department is to be audited (割当年度). None excludes it from the plan.

    Raises DomainError, OwnAuditPlan, StaleEdit, ReasonRequired, ValidationError.
    """
    rotation = locks.lock_and_authorize(rotation, actor, "assign_turn")
    require_plan_access(department, actor, "assign_turn", reason)
    if rotation.is_cancelled:
        raise DomainError("この中期監査計画は取り消されています。取消しを戻してから変更してください。")
    if year is not None and year not in rotation.span:
        raise ValidationError({"year": "計画の期間内の年度を選択してください。"})
    turn = rotation.turns.filter(department=department).first() or AuditTurn(rotation=rotation, department=department)
    turn.check_lock(lock)
    return turn.store_as(actor, action="assign_turn", reason=reason, fiscal_year=year)


@transaction.atomic
def cancel_rotation(rotation: AuditRotation, *, reason: str, actor: Actor) -> AuditRotation:
    """Cancel a multi-year audit plan (中期監査計画), so that no section is due for an audit under it.

    Existing audits are kept. Raises DomainError, ReasonRequired.
    """
    rotation = locks.lock_and_authorize(rotation, actor, "cancel_rotation")
    if rotation.is_cancelled:
        raise DomainError("この中期監査計画は、取消し済みです。")
    rotation.is_cancelled = True
    return rotation.save_as(actor, action="cancel_rotation", reason=reason)


@transaction.atomic
def restore_rotation(rotation: AuditRotation, *, reason: str, actor: Actor) -> AuditRotation:
    """Restore a cancelled multi-year audit plan (中期監査計画). Raises DomainError, ReasonRequired."""
    rotation = locks.lock_and_authorize(rotation, actor, "restore_rotation")
    if not rotation.is_cancelled:
        raise DomainError("この中期監査計画は、取り消されていません。")
    _require_free_years(rotation)
    rotation.is_cancelled = False
    return rotation.save_as(actor, action="restore_rotation", reason=reason)


def _require_free_years(rotation: AuditRotation) -> None:
    Ward.objects.select_for_update().first()  # serializes the creation of plans, which have no row to lock yet
    if other := AuditRotation.objects.overlapping(rotation.first_year, rotation.span[-1]).first():
        raise DomainError(f"{other}と期間が重なります。期間を変更するか、先にその計画を取り消してください。")
