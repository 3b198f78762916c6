"""はじめの画面のうち、個人情報保護委員会: what the office has to answer, the nearest day first."""

from datetime import date

from django.db.models import Count, Window
from django.urls import reverse

from common.wareki import format_date
from home.waiting import SHOWN, Group, Row
from organization.models import User
from reports.models import CommissionMatter


def groups(user: User, today: date, pending: set[str]) -> list[Group]:
    """回答を待っている委員会とのやりとり; one statement."""
    if "answer_matter" not in pending:
        return []
    counted = CommissionMatter.objects.waiting().by_urgency().annotate(total_rows=Window(Count("pk")))
    first = list(counted[:SHOWN])
    if not first:
        return []
    rows = [
        Row(
            title=matter.subject,
            url=matter.get_absolute_url(),
            detail=matter.get_kind_display(),
            state=matter.shown_state.code,
            state_words=matter.shown_state.label,
            day=format_date(matter.due_on, "short") if matter.due_on else "",
            days_left=(matter.due_on - today).days if matter.due_on else None,
        )
        for matter in first
    ]
    title = "個人情報保護委員会への回答"
    return [Group("matters", title, "期限", "回答", rows, first[0].total_rows, reverse("matter_list"))]
