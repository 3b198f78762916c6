"""The access changes (権限の変更) on the dashboard."""

from datetime import datetime, timedelta

from organization.models import AccessChange

SHOWN = 5
RECENT = timedelta(days=30)


def recent(now: datetime) -> list[AccessChange]:
    """For 監査, beside the state of the audit trail."""
    return list(AccessChange.objects.filter(created_at__gte=now - RECENT).select_related("user", "actor")[:SHOWN])
