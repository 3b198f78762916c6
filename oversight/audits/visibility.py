"""Hide an audit's answers, remarks (所見) and findings from the audited department until the result is finalized."""

from django.utils import timezone

from nerima_core.organization import rules
from nerima_core.organization.models import User
from oversight.audits.independence import is_own_audit
from oversight.audits.models import Audit, AuditStatus


def hides_result(audit: Audit, user: User) -> bool:
    """Return whether the audit's result is hidden from `user`: it is not finalized, and their department is audited.

    This applies to every role, because the office is audited too.
    """
    return audit.status != AuditStatus.SETTLED and is_own_audit(user, audit.department, timezone.localdate())


def require_visible_result(audit: Audit, user: User, action: str) -> None:
    if hides_result(audit, user):
        raise rules.NotPermitted(action)
