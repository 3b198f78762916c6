"""An audited 課 sees the plan of its audit, and the answers, the 所見 and the findings only once they are settled."""

from django.utils import timezone

from nerima_core.organization import rules
from nerima_core.organization.models import User
from oversight.audits.independence import is_own_audit
from oversight.audits.models import Audit, AuditStatus


def hides_result(audit: Audit, user: User) -> bool:
    """It holds for whatever role, since the office is audited too."""
    return audit.status != AuditStatus.SETTLED and is_own_audit(user, audit.department, timezone.localdate())


def require_visible_result(audit: Audit, user: User, action: str) -> None:
    if hides_result(audit, user):
        raise rules.NotPermitted(action)
