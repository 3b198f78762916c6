"""監査の計画: which departments are audited in a year, on which day, and by whom."""

from datetime import date
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.writing import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import Department, User
from oversight.audits.independence import departments_of, require_other_department
from oversight.audits.models import Audit, Auditor, AuditStatus
from oversight.audits.services.rows import locked


@transaction.atomic
def plan_audit(
    *,
    fiscal_year: int,
    department: Department,
    kind: str,
    with_security: bool,
    planned_on: date | None,
    actor: Actor,
) -> Audit:
    """監査の計画: one more department in the plan of a year.

    Raises ValidationError (a day of another year, or one on which the department does not exist).
    """
    rules.require_action(actor, "plan_audit")
    _require_existing(department, planned_on)
    given = {"fiscal_year": fiscal_year, "department": department, "kind": kind, "planned_on": planned_on}
    audit = Audit(**given, with_security=with_security, name=department.full_name, token=uuid4())
    return audit.store_as(actor, action="plan_audit")


@transaction.atomic
def edit_audit(
    audit: Audit, *, kind: str, with_security: bool, planned_on: date | None, lock: int, actor: Actor
) -> Audit:
    """監査の計画の編集; the audited department stays. Raises StaleEdit, ValidationError."""
    audit = locked(audit, actor, "edit_audit")
    audit.check_lock(lock)
    if planned_on != audit.planned_on:
        _require_existing(audit.department, planned_on)
    return audit.store_as(actor, action="edit_audit", kind=kind, with_security=with_security, planned_on=planned_on)


def _require_existing(department: Department, day: date | None) -> None:
    if day and not department.exists_on(day):
        message = f"{format_date(day)}には、「{department}」はありません。その日にある課の監査を計画してください。"
        raise ValidationError({"planned_on": message})


@transaction.atomic
def name_auditor(
    audit: Audit, *, user: User | None, department: Department | None, name: str, actor: Actor, on: date
) -> Auditor:
    """監査員の指名: a person with an account, one of a department without, or an expert from outside (neither).

    The same again gives the first one back. Raises OwnDepartment, DomainError.
    """
    audit = locked(audit, actor, "name_auditor")
    day = audit.day or on
    places = [department.pk] if department else []
    if user is not None:
        places = departments_of(user, day)
        if not places:
            raise DomainError(f"「{user}」は、監査の日にどの課の担当でもありません。")
        department, name = Department.objects.get(pk=places[0]), user.name
    require_other_department(name, places, audit.department, day)
    if there := audit.auditors.in_use().filter(name=name, department=department).first():
        return there
    row = Auditor(audit=audit, auditee=audit.department, user=user, department=department, name=name)
    return row.store_as(actor, action="name_auditor")


@transaction.atomic
def remove_auditor(auditor: Auditor, *, actor: Actor) -> Auditor:
    """監査員の取消し: it stays in the trail. Raises DomainError."""
    audit = locked(auditor.audit, actor, "remove_auditor")
    row = audit.auditors.in_use().filter(pk=auditor.pk).first()
    if row is None:
        raise DomainError("この監査員は、別の画面で取り消されています。")
    row.is_removed = True
    return row.save_as(actor, action="remove_auditor")


@transaction.atomic
def drop_audit(audit: Audit, *, reason: str, actor: Actor) -> Audit:
    """監査の取りやめ: it leaves the plan and stays with its reason. Raises ReasonRequired."""
    audit = locked(audit, actor, "drop_audit")
    return audit.store_as(actor, action="drop_audit", reason=reason, status=AuditStatus.DROPPED, drop_reason=reason)
