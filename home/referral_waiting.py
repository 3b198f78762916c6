"""はじめの画面のうち、開示等請求の照会: what a department was asked about a request, which its number names."""

from datetime import date

from django.db.models import Count, Window
from django.urls import reverse

from common.wareki import format_date
from disclosures.models import Referral
from home.waiting import SHOWN, Group, Row
from organization import rules
from organization.models import Role, User


def groups(user: User, today: date, pending: set[str]) -> list[Group]:
    """回答待ちの開示等請求の照会 of one's departments, the nearest due day first; one statement."""
    if "answer_referral" not in pending or not user.roles_today & {Role.CLERK, Role.HEAD}:
        return []
    waiting = rules.permitted(Referral.objects.standing().filter(answered_on=None), user, "answer_referral")
    waiting = waiting.select_related("case", "department").annotate(total=Window(Count("pk")))
    referrals = list(waiting.order_by("due_on", "pk")[:SHOWN])
    if not referrals:
        return []
    rows = [_row(referral, today) for referral in referrals]
    url = reverse("referral_list")
    return [Group("referrals", "回答待ちの開示等請求の照会", "回答期限", "回答", rows, referrals[0].total, url)]


def _row(referral: Referral, today: date) -> Row:
    late = "　期限を過ぎています" if referral.due_on < today else ""
    return Row(
        title=str(referral.case),
        url=referral.get_absolute_url(),
        detail=f"{referral.department.name}　対象文書の有無を回答してください。{late}",
        state="returned" if referral.return_reason else "submitted",
        state_words="差戻し" if referral.return_reason else "回答待ち",
        day=format_date(referral.due_on, "short"),
        days_left=(referral.due_on - today).days,
    )
