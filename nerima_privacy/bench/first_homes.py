"""Measures a home's first visit in a process, which is what most visits in a real ward are."""

from collections.abc import Iterator

from django.urls import reverse

from nerima_core.history.result_cache import ResultCache
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Assignment, Role, User
from nerima_privacy.bench.roles import DASHBOARD_TO_ADMIN, ROUNDS, TO_ADMIN
from nerima_privacy.bench.rows import ACTION, BenchWard
from nerima_privacy.bench.timing import Line, timed_after
from nerima_privacy.bench.visitors import Visitor, of_django


def measure_first_homes(ward: BenchWard) -> Iterator[Line]:
    """Yield the lines of a clerk whose 課 nobody has opened yet, and of that clerk's colleague.

    A clerk of another 課 has been there before, so what the whole municipality shares is cached.
    """
    department = ward.draft.proposal.department
    neighbor = User.objects.filter(assignments__role=Role.CLERK).exclude(assignments__department=department)
    colleague = User(username="bench-colleague", name="測定用の同僚", password="!").save_as(SYSTEM, action=ACTION)  # noqa: S106  unusable
    Assignment(user=colleague, role=Role.CLERK, department=department).save_as(SYSTEM, action=ACTION)
    users = neighbor.earliest("pk"), ward.clerk, colleague
    of_neighbor, of_clerk, of_colleague = (Visitor(user).getter(reverse("home")) for user in users)
    admin = of_django(ward.office).getter(reverse("plain:records_proposal_changelist"))

    def open_another_department() -> None:
        ResultCache.forget_all()
        of_neighbor()

    def open_own_department() -> None:
        ResultCache.forget_all()
        of_clerk()

    name = "はじめの画面（所管課の担当）：{}／素の管理画面の一覧"
    rounds = min(ROUNDS, ward.most_rounds)
    yield timed_after(name.format("課で最初"), open_another_department, of_clerk, admin, target=TO_ADMIN, rounds=rounds)
    yield timed_after(
        name.format("同僚の初回"), open_own_department, of_colleague, admin, target=DASHBOARD_TO_ADMIN, rounds=rounds
    )
