"""An audited 課 sees the plan of its audit, and the answers, the 所見 and the findings only once they are settled."""

from django.utils import timezone

from audits.independence import is_own_audit
from audits.models import Audit, AuditStatus
from organization import rules
from organization.models import User


def hides_result(audit: Audit, user: User) -> bool:
    """It holds for whatever role, since the office is audited too."""
    return audit.status != AuditStatus.SETTLED and is_own_audit(user, audit.department, timezone.localdate())


def require_visible_result(audit: Audit, user: User, action: str) -> None:
    if hides_result(audit, user):
        raise rules.NotPermitted(action)
