"""The access changes (権限の変更) on the dashboard."""

from datetime import datetime, timedelta

from organization import rules
from organization.models import AccessChange, AccessChangeStatus, Role, User

SHOWN = 5
RECENT = timedelta(days=30)


def for_dashboard(user: User, now: datetime) -> list[AccessChange]:
    """For 監査 the recent ones, for an administrator those that wait; no query for anybody else."""
    rows = AccessChange.objects.all()
    if Role.AUDITOR in user.roles_today:
        rows = rows.filter(created_at__gte=now - RECENT)
    elif rules.may(user, "approve_access_change"):
        rows = AccessChange.objects.filter(status=AccessChangeStatus.PENDING)
    else:
        return []
    return list(rows.select_related("user", "actor")[:SHOWN])
