"""組織改正と監査: an audit and a training keep the department that they were of; the successor goes on with them."""

from collections.abc import Collection
from datetime import date

from django.db.models import QuerySet

from nerima_core.organization import reassignment
from nerima_core.organization.reassignment import Share, Way
from oversight.audits.models import Audit, Auditor, AuditStatus, AuditTurn, Training


def register_shares() -> None:
    """Called when the application starts."""
    reassignment.register(
        Audit,
        Share("department", "予定のある監査", Way.FOLLOWS, _planned, "view_audit", str),
        Share("department", "結果の確定した監査", Way.FOLLOWS, _settled, "view_audit", str),
    )
    reassignment.register(Training, Share("department", "研修の記録", Way.FOLLOWS, _trainings, "view_training", str))
    reassignment.exempt(AuditTurn, "department", "計画を作成したときの課のまま残り、承継先が割当年度を引き継ぐ")
    reassignment.exempt(Auditor, "auditee", "監査の監査対象の写しで、監査とともに残る")
    reassignment.exempt(Auditor, "department", "監査員の、監査のときの所属であり、改正ののちも変わらない")


def _planned(departments: Collection[int], on: date) -> QuerySet:
    return Audit.objects.filter(department__in=departments, status=AuditStatus.PLANNED).order_by("pk")


def _settled(departments: Collection[int], on: date) -> QuerySet:
    return Audit.objects.filter(department__in=departments, status=AuditStatus.SETTLED).order_by("pk")


def _trainings(departments: Collection[int], on: date) -> QuerySet:
    return Training.objects.standing().filter(department__in=departments).order_by("pk")
