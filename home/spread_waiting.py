"""はじめの画面のうち、横展開: what a department was asked, and how far the office's inquiries are."""

from datetime import date

from django.db.models import Count, Q, Window
from django.urls import reverse

from common.wareki import format_date
from home.waiting import SHOWN, Group, Row
from incidents.models import Spread, SpreadAnswer, SpreadStatus
from organization import rules
from organization.models import Role, User


def groups(user: User, today: date, pending: set[str]) -> list[Group]:
    """回答待ちの横展開の照会 of one's departments, 回答を待っている横展開 of the office; one statement each."""
    answers = "answer_spread" in pending and user.roles_today & {Role.CLERK, Role.HEAD}
    found = [_to_answer(user, today)] if answers else []
    found += [_under_way(user, today)] if "close_spread" in pending and Role.OFFICE in user.roles_today else []
    return [group for group in found if group.total]


def _to_answer(user: User, today: date) -> Group:
    """The nearest due day first."""
    asked = rules.permitted(SpreadAnswer.objects.waiting(), user, "answer_spread")
    asked = asked.select_related("spread").annotate(total=Window(Count("pk")))
    answers = list(asked.order_by("spread__due_on", "pk")[:SHOWN])
    rows = [
        Row(
            title=answer.spread.title,
            url=answer.get_absolute_url(),
            detail=f"{answer.name}{_late(answer.spread, today)}",
            state=answer.shown_state.code,
            state_words=answer.shown_state.label,
            day=format_date(answer.spread.due_on, "short"),
            days_left=(answer.spread.due_on - today).days,
        )
        for answer in answers
    ]
    total = answers[0].total if answers else 0
    return Group("spreads", "回答待ちの横展開の照会", "回答期限", "回答", rows, total, reverse("spread_answer_list"))


def _under_way(user: User, today: date) -> Group:
    """Those that are open, the nearest due day first, with how many have not answered."""
    spreads = rules.permitted(Spread.objects.filter(status=SpreadStatus.OPEN), user, "close_spread")
    counted = spreads.annotate(asked=Count("answers"), waiting=Count("answers", filter=Q(answers__reply="")))
    opened = list(counted.order_by("due_on", "pk"))
    rows = [
        Row(
            title=spread.title,
            url=spread.get_absolute_url(),
            detail=f"未回答 {spread.waiting}／{spread.asked}件{_late(spread, today) if spread.waiting else ''}",
            state=spread.shown_state.code,
            state_words=spread.shown_state.label,
            day=format_date(spread.due_on, "short"),
        )
        for spread in opened[:SHOWN]
    ]
    url = f"{reverse('spread_list')}?status={SpreadStatus.OPEN}"
    return Group("spreads_under_way", "実施中の横展開", "回答期限", "開く", rows, len(opened), url)


def _late(spread: Spread, today: date) -> str:
    return "　期限を過ぎています" if spread.due_on < today else ""
