"""組織改正と開示等請求: a department's answer stays under its name; the successor sees it and goes on with it."""

from collections.abc import Collection
from datetime import date

from django.db.models import QuerySet

from disclosures.models import Appeal, Letter, Outcome, Referral
from nerima_core.organization import reassignment
from nerima_core.organization.reassignment import Share, Way


def register_shares() -> None:
    """Called when the application starts."""
    view = "view_referral"
    reassignment.register(
        Referral,
        Share("department", "回答を待っている開示等請求の照会", Way.FOLLOWS, _asked, view, str, needs_successor=True),
        Share("department", "開示等請求の照会への回答", Way.FOLLOWS, _answered, view, str),
    )
    for model in (Outcome, Appeal, Letter):
        reassignment.exempt(model, "organ", "決定や通知をした実施機関は、当時の名称のまま残ります")


def _referrals(departments: Collection[int]) -> QuerySet:
    rows = Referral.objects.standing().filter(department__in=departments)
    return rows.select_related("case", "department").order_by("pk")


def _asked(departments: Collection[int], on: date) -> QuerySet:
    return _referrals(departments).filter(answered_on=None)


def _answered(departments: Collection[int], on: date) -> QuerySet:
    return _referrals(departments).exclude(answered_on=None)
