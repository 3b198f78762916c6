"""The dashboard's group of migrated records that a department has yet to complete. They have no deadline."""

from datetime import date

from django.urls import reverse

from home.waiting import Group, Row, group_of
from organization.models import Role, User
from records.models import Proposal
from records.services.completing import incomplete_proposals


def groups(user: User, today: date, pending: set[str]) -> list[Group]:
    """Only of the user's own departments: the office may complete any record, but none waits for it."""
    if "complete_record" not in pending or not user.roles_today & {Role.CLERK, Role.HEAD}:
        return []
    rows = incomplete_proposals(user, today).filter(department__in=user.department_ids_today).order_by("pk")
    url = reverse("incomplete_record_list")
    group = group_of("incomplete_records", "未記入の項目がある記録票（移行）", "", "補記", rows, _row, url)
    return [group] if group.total else []


def _row(proposal: Proposal) -> Row:
    return Row(proposal.title, proposal.get_absolute_url(), proposal.department.full_name, *proposal.shown_state)
