"""監査の計画: which departments are audited in a year, on which day, and by whom."""

from datetime import date
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.services import tell
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import AUDITED_STAFF, holders
from nerima_core.organization.locks import lock_rows
from nerima_core.organization.models import Department, User
from nerima_core.organization.models.users import in_service
from nerima_core.organization.permissions.grants import STAFF
from oversight.audits.independence import departments_of, require_other_department
from oversight.audits.models import Audit, AuditFinding, Auditor, AuditStatus
from oversight.audits.plan_access import require_plan_access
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
    reason: str = "",
) -> Audit:
    """監査の計画: one more department in the plan of a year.

    Raises OwnAuditPlan, ReasonRequired, ValidationError (a day of another year, one on which the department does not
    exist, or one on which it is audited already).
    """
    rules.require_action(actor, "plan_audit")
    require_plan_access(department, actor, "plan_audit", reason)
    _require_existing(department, planned_on)
    given = {"fiscal_year": fiscal_year, "department": department, "kind": kind, "planned_on": planned_on}
    audit = Audit(**given, with_security=with_security, name=department.full_name, token=uuid4())
    _require_free_day(audit, planned_on)
    return audit.store_as(actor, action="plan_audit", reason=reason)


@transaction.atomic
def edit_audit(
    audit: Audit, *, kind: str, with_security: bool, planned_on: date | None, lock: int, actor: Actor, reason: str = ""
) -> Audit:
    """監査の計画の編集; the audited department stays. Raises OwnAuditPlan, StaleEdit, ValidationError."""
    audit = _locked_for_planner(audit, actor, "edit_audit", reason)
    audit.check_lock(lock)
    if planned_on != audit.planned_on:
        _require_existing(audit.department, planned_on)
        _require_free_day(audit, planned_on)
    return audit.store_as(
        actor, action="edit_audit", reason=reason, kind=kind, with_security=with_security, planned_on=planned_on
    )


def _require_free_day(audit: Audit, day: date | None) -> None:
    """Raise ValidationError if the department has another audit on `day`, or for None another without any day."""
    lock_rows(Department.objects.filter(pk=audit.department_id))  # two people may plan at once
    others = Audit.objects.in_fiscal_year(audit.fiscal_year).filter(department=audit.department_id)
    same_day = Q(held_on=day) | Q(held_on=None, planned_on=day) if day else Q(held_on=None, planned_on=None)
    if others.filter(same_day).exclude(pk=audit.pk).exists():
        when = f"{format_date(day)}の" if day else "予定日が未定の"
        message = f"「{audit.department}」には、{when}監査が既にあります。別の監査であれば、別の日を入力してください。"
        raise ValidationError({"planned_on": message})


def _require_existing(department: Department, day: date | None) -> None:
    if day and not department.exists_on(day):
        message = f"{format_date(day)}には、「{department}」はありません。その日にある課の監査を計画してください。"
        raise ValidationError({"planned_on": message})


@transaction.atomic
def name_auditor(
    audit: Audit,
    *,
    user: User | None,
    department: Department | None,
    name: str,
    actor: Actor,
    on: date,
    reason: str = "",
) -> Auditor:
    """監査員の指名: a person with an account, one of a department without, or an expert from outside (neither).

    The same again gives the first one back. Raises OwnDepartment, DomainError.
    """
    audit = _locked_for_planner(audit, actor, "name_auditor", reason)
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
    return row.store_as(actor, action="name_auditor", reason=reason)


@transaction.atomic
def remove_auditor(auditor: Auditor, *, actor: Actor, reason: str = "") -> Auditor:
    """監査員の取消し: it stays in the trail. Raises DomainError."""
    audit = _locked_for_planner(auditor.audit, actor, "remove_auditor", reason)
    row = audit.auditors.in_use().filter(pk=auditor.pk).first()
    if row is None:
        raise DomainError("この監査員は、別の画面で取り消されています。")
    row.is_removed = True
    return row.save_as(actor, action="remove_auditor", reason=reason)


@transaction.atomic
def drop_audit(audit: Audit, *, reason: str, actor: Actor) -> Audit:
    """監査の取りやめ: it leaves the plan and stays with its reason. Raises OwnAuditPlan, ReasonRequired."""
    audit = _locked_for_planner(audit, actor, "drop_audit", reason)
    audit.store_as(actor, action="drop_audit", reason=reason, status=AuditStatus.DROPPED, drop_reason=reason)
    audited = holders(AUDITED_STAFF, timezone.localdate(), audit.department)  # `notified_actions` notifies them
    for user in _carrying_out(audit).difference(audited):
        if isinstance(actor, User) and user != actor and rules.may_on(user, "view_audit", audit):
            tell(user, mailable(f"{audit}は、取りやめになりました。"), audit.get_absolute_url())
    return audit


def _carrying_out(audit: Audit) -> set[User]:
    """Return the named auditors, the staff of those without an account, and whoever has worked on the audit."""
    writers = Q(pk__in=audit.history.values("history_user_id"))
    writers |= Q(pk__in=AuditFinding.history.filter(audit=audit.pk).values("history_user_id"))
    team = audit.auditors.in_use()
    people = set(User.objects.filter(in_service(), writers | Q(pk__in=team.values("user"))))
    for department in Department.objects.filter(pk__in=team.filter(user=None).values("department")):
        people.update(holders(STAFF, timezone.localdate(), department))
    return people


def _locked_for_planner(audit: Audit, actor: Actor, action: str, reason: str) -> Audit:
    """Lock the audit, and keep the audited 課 from changing its plan. Raises OwnAuditPlan, ReasonRequired."""
    audit = locked(audit, actor, action)
    require_plan_access(audit.department, actor, action, reason)
    return audit
