"""担当者: who holds a charge on a day, to be told of something."""

from collections.abc import Iterable
from datetime import date
from functools import lru_cache

from django.db.models import Exists, Model, OuterRef, Q, QuerySet

from nerima_core.organization.models import Assignment, Department, Role, User
from nerima_core.organization.models.departments import successors_on
from nerima_core.organization.models.users import in_service
from nerima_core.organization.permissions.delegated_actions import SECTION_STAFF_ACTIONS

SECTION_STAFF = (Role.CLERK, Role.HEAD, Role.IT)  # who do what is given to their 課
# The office and the audit unit can be audited too, and their staff need not have a department's roles.
AUDITED_STAFF = (*SECTION_STAFF, Role.OFFICE, Role.AUDITOR)
_SUCCESSIONS = 3  # that an open case is followed through


def holders(roles: Iterable[Role], day: date, department: Department | None = None) -> list[User]:
    """The active people with one of `roles` on `day`, each once; of `department` or who does its work then."""
    charges = Assignment.objects.as_of(day).filter(in_service("user__"), role__in=list(roles))
    if department is not None:
        charges = charges.filter(department__in=successors_on(department, day))
    return list(User.objects.filter(pk__in=charges.values("user")).order_by("pk"))


def roles_for(row: Model) -> tuple[Role, ...]:
    """Who of its department hear of `row`: the IT section's staff too, where it is given to a 課."""
    if row._meta.label in ("audits.Audit", "audits.AuditFinding"):
        return AUDITED_STAFF
    return SECTION_STAFF if f"view_{row._meta.model_name}" in SECTION_STAFF_ACTIONS else (Role.CLERK, Role.HEAD)


def staffed(roles: Iterable[str], day: date) -> QuerySet:
    """A subquery: the departments in which an active account has one of `roles`, and those whose work they do."""
    return Department.objects.filter(_has_account(frozenset(roles), day)).values("pk")


def unstaffed(roles: Iterable[str], day: date) -> QuerySet:
    """A subquery: all others."""
    return Department.objects.filter(~_has_account(frozenset(roles), day)).values("pk")


@lru_cache(maxsize=32)  # its joins take longer to build than to run
def _has_account(roles: frozenset[str], day: date) -> Exists:
    """By joins: SQLite refuses subqueries that are nested a few levels deeper."""
    reaches, path = Q(department=OuterRef("pk")), "department"
    for _ in range(_SUCCESSIONS):
        reaches |= Q((f"{path}__predecessions__before", OuterRef("pk")), (f"{path}__predecessions__on__lte", day))
        path += "__predecessions__before"
    active = Assignment.objects.as_of(day).filter(in_service("user__"), reaches, role__in=sorted(roles))
    return Exists(active.order_by())
