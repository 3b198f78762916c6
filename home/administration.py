"""はじめの画面のうち、管理: how many people and departments there are, and what the application lacks to work.

The last is a fragment that the first page fetches: where a part is away, asking it may take until a time-out.
"""

from dataclasses import dataclass
from datetime import date

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_GET

from operations.health import problems
from operations.health.parts import parts
from organization import rules
from organization.models import Assignment, Department, User


@dataclass(frozen=True)
class Figure:
    """One number, its unit, what stands under it, and where it leads."""

    label: str
    number: int
    unit: str
    note: str
    url: str


def figures(user: User, today: date) -> list[Figure]:
    """Empty for others than those who keep the organization and its people."""
    if not rules.may(user, "edit_organization"):
        return []
    people = Assignment.objects.as_of(today).filter(user__is_active=True).values("user").distinct().count()
    return [
        Figure("担当のある利用者", people, "人", "異動、引継ぎ、代理", reverse("people_list")),
        Figure("組織", Department.objects.as_of(today).count(), "件", "改称、統合、分割", reverse("department_list")),
    ]


@require_GET
def stopped_parts(request: HttpRequest) -> HttpResponse:
    """止まっているもの: how many parts do not work now or need the operator, and which."""
    faults = [part.name for part in parts() if part.fault]
    faults = list(dict.fromkeys([*faults, *(problem.subject for problem in problems.problems(timezone.now()))]))
    words = "、".join(faults) or (problems.DEMO_IS_CALM if problems.is_demo() else "すべて正常です")
    figure = Figure("稼働上の問題", len(faults), "件", words, reverse("system_state"))
    return render(request, "home/_figure.html", {"figure": figure})
