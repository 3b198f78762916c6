"""組織改正と審議会: what a member asked a department to answer keeps its name; the successor answers it."""

from collections.abc import Collection
from datetime import date

from django.db.models import QuerySet

from councils.models import CouncilLetter, FollowUp, FollowUpStatus, Presenter
from nerima_core.organization import reassignment
from nerima_core.organization.reassignment import Share, Way


def register_shares() -> None:
    """Called when the application starts."""
    reassignment.exempt(CouncilLetter, "organ", "諮問した実施機関の記録であり、下書きは編集で選択し直す")
    reassignment.exempt(Presenter, "department", "説明した課の記録であり、承継先がお知らせと閲覧を引き継ぐ")
    reassignment.register(
        FollowUp,
        Share(
            "department",
            "審議会の要対応事項",
            Way.FOLLOWS,
            _open_follow_ups,
            "view_followup",
            str,
            needs_successor=True,
        ),
        Share("department", "回答済みの要対応事項", Way.FOLLOWS, _settled_follow_ups, "view_followup", str),
    )


def _open_follow_ups(departments: Collection[int], on: date) -> QuerySet:
    return FollowUp.objects.filter(department__in=departments, status=FollowUpStatus.OPEN).order_by("pk")


def _settled_follow_ups(departments: Collection[int], on: date) -> QuerySet:
    return FollowUp.objects.filter(department__in=departments).exclude(status=FollowUpStatus.OPEN).order_by("pk")
