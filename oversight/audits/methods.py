"""Checks an audit's method (方法) against its auditors, so that no page or paper credits a body that took no part."""

from collections.abc import Sequence

from nerima_core.common import municipality
from nerima_core.organization.models import Department, Role
from oversight.audits.models import Audit, AuditKind, Auditor


def is_method_contradicted(audit: Audit, team: Sequence[Auditor]) -> bool:
    """Return whether the audit has auditors, but none from the unit that its recorded method (方法) says audits."""
    return bool(team) and not any(_fits(audit.kind, auditor.department) for auditor in team)


def _fits(kind: str, department: Department | None) -> bool:
    if department is None:
        return kind == AuditKind.EXTERNAL
    if kind == AuditKind.OFFICE:
        return _is_office(department)
    if kind == AuditKind.AUDIT_UNIT:
        return not _is_office(department) or department.assignments.filter(role=Role.AUDITOR).exists()
    return kind == AuditKind.MUTUAL


def _is_office(department: Department) -> bool:
    """Return whether the department is the privacy office, or was before a reorganization."""
    if department.name == municipality.current().office:
        return True
    return department.assignments.filter(role=Role.OFFICE, stands_in_for=None).exists()
