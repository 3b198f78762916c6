"""The access changes (権限の変更) on the dashboard."""

from datetime import datetime, timedelta

from django.urls import reverse

from home.waiting import Group, Row
from organization import rules
from organization.models import AccessChange, AccessChangeStatus, Role, User

SHOWN = 5
RECENT = timedelta(days=30)


def recent(now: datetime) -> list[AccessChange]:
    """For 監査, beside the state of the audit trail."""
    return list(AccessChange.objects.filter(created_at__gte=now - RECENT).select_related("user", "actor")[:SHOWN])


def groups(user: User) -> list[Group]:
    """Those that wait for an administrator; no query for anybody else. 監査 finds them among the recent ones."""
    if Role.AUDITOR in user.roles_today or not rules.may(user, "approve_access_change"):
        return []
    url = reverse("access_change_list")
    changes = list(AccessChange.objects.filter(status=AccessChangeStatus.PENDING).select_related("user", "actor"))
    rows = [
        # The fragment tells the rows apart, which all lead to the one list.
        Row(str(one), f"{url}#{one.pk}", f"{one.actor_label}　{one.reason}", "submitted", one.get_status_display())
        for one in changes[:SHOWN]
    ]
    return [Group("access_changes", "権限の変更", "", "確認", rows, len(changes), url)] if rows else []
