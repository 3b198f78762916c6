"""監査の行: an audit or a finding as it stands, kept from others until the transaction ends."""

from datetime import date

from django.core.exceptions import ValidationError

from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import Actor
from nerima_core.organization import locks, rules
from oversight.audits.independence import require_other_actor
from oversight.audits.models import Audit, AuditFinding


def locked(audit: Audit, actor: Actor, action: str) -> Audit:
    """The audit under its lock. Raises NotPermitted."""
    return locks.lock_and_authorize(audit, actor, action, ["department__parent"])


def locked_for_auditor(audit: Audit, actor: Actor, action: str, on: date) -> Audit:
    """As `locked`, for what only somebody of another department may write. Raises OwnDepartment too."""
    audit = locked(audit, actor, action)
    require_other_actor(actor, audit.department, on)
    return audit


def locked_finding(finding: AuditFinding, actor: Actor, action: str) -> AuditFinding:
    """The finding under the lock of its audit. Raises NotPermitted."""
    audit = Audit.objects.select_for_update(of=("self",)).select_related("department__parent").get(pk=finding.audit_id)
    finding = AuditFinding.objects.get(pk=finding.pk)
    rules.require(actor, action, finding)
    finding.audit = audit
    return finding


def require_past(field: str, label: str, day: date | None, today: date) -> None:
    """Raise ValidationError at `field` for a day to come."""
    if day and day > today:
        raise ValidationError({field: f"{label}（{format_date(day)}）には、本日以前の日を入力してください。"})
