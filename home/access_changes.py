"""The access changes (権限の変更) on the dashboard."""

from datetime import datetime, timedelta

from django.db.models import QuerySet

from organization import rules
from organization.models import AccessChange, AccessChangeStatus, Role, User

SHOWN = 5
RECENT = timedelta(days=30)


def recent(now: datetime) -> list[AccessChange]:
    """For 監査, beside the state of the audit trail."""
    return _newest(AccessChange.objects.filter(created_at__gte=now - RECENT))


def pending(user: User) -> list[AccessChange]:
    """Those that wait for an administrator; no query for anybody else. 監査 finds them among the recent ones."""
    if Role.AUDITOR in user.roles_today or not rules.may(user, "approve_access_change"):
        return []
    return _newest(AccessChange.objects.filter(status=AccessChangeStatus.PENDING))


def _newest(rows: QuerySet[AccessChange]) -> list[AccessChange]:
    return list(rows.select_related("user", "actor")[:SHOWN])
