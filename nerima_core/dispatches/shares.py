"""Declares what happens to documents in a reorganization (組織改正).

A document keeps the department that issued it. One that still awaits approval moves to the successor department.
"""

from collections.abc import Collection
from datetime import date
from operator import attrgetter

from django.db.models import QuerySet

from nerima_core.dispatches.models import Approval, Dispatch
from nerima_core.organization import reassignment
from nerima_core.organization.reassignment import Share, Way


def register_shares() -> None:
    """Register that outgoing documents awaiting approval move to the successor of a reorganized department.

    Called at start-up.
    """
    waiting = Share(
        "department",
        "決裁待ちの書類",
        Way.FOLLOWS,
        _waiting,
        "view_dispatch",
        attrgetter("title"),
        needs_successor=True,
    )
    reassignment.register(Dispatch, waiting)


def _waiting(departments: Collection[int], on: date) -> QuerySet:
    return Dispatch.objects.filter(department__in=departments, approval=Approval.REQUESTED).order_by("pk")
