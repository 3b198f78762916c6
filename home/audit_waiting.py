"""はじめの画面のうち、監査: what an audit found and is not put right yet, the nearest day first; audits to come."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from django.db.models import Count, F, Window
from django.urls import reverse

from audits.models import Audit, AuditFinding, AuditStatus, FindingStatus
from common.wareki import format_date
from home.waiting import SHOWN, Group, Row
from organization import rules
from organization.models import Role, User


def groups(user: User, today: date, pending: set[str]) -> list[Group]:
    """監査の指摘事項 that the person has to put right or to follow up, and 監査の予定; one statement each.

    A department sees its own; the office and 監査 those of all departments.
    """
    if not user.roles_today & {Role.CLERK, Role.HEAD, Role.OFFICE, Role.AUDITOR}:
        return []
    found = [_findings(user, today)] if pending & {"report_improvement", "confirm_improvement"} else []
    found += [_planned(user, today)] if "view_audit" in pending else []
    return [group for group in found if group.total]


def _findings(user: User, today: date) -> Group:
    """What one may report as improved, or confirm."""
    rows = AuditFinding.objects.followed_up().select_related("audit")
    mine = rules.permitted(rows, user, "report_improvement") | rules.permitted(rows, user, "confirm_improvement")
    found = list(mine.annotate(total=Window(Count("pk"))).order_by(F("due_on").asc(nulls_last=True), "pk")[:SHOWN])
    shown = [_finding(one, today) for one in found]
    return Group(
        "audit_findings", "監査の指摘事項", "改善の期限", "確認", shown, _total(found), reverse("finding_list")
    )


def _finding(finding: AuditFinding, today: date) -> Row:
    waits = finding.status == FindingStatus.OPEN and finding.due_on is not None
    late = "　期限を過ぎています" if waits and finding.due_on < today else ""
    return Row(
        title=str(finding),
        url=finding.get_absolute_url(),
        detail=f"{finding.audit.name}{late}",
        state=finding.shown_state.code,
        state_words=finding.shown_state.label,
        day=format_date(finding.due_on, "short") if finding.due_on else "",
        days_left=(finding.due_on - today).days if waits else None,
    )


def _planned(user: User, today: date) -> Group:
    """The audits that were not settled yet, of one's department or by its people."""
    rows = rules.permitted(Audit.objects.filter(status=AuditStatus.PLANNED), user, "view_audit")
    counted = rows.annotate(total=Window(Count("pk")))
    found = list(counted.order_by(F("planned_on").asc(nulls_last=True), "pk")[:SHOWN])
    shown = [_audit(one, today) for one in found]
    return Group("audits", "監査の予定", "予定日", "開く", shown, _total(found), reverse("audit_list"))


def _audit(audit: Audit, today: date) -> Row:
    is_late = not audit.held_on and audit.planned_on is not None and audit.planned_on < today
    return Row(
        title=str(audit),
        url=audit.get_absolute_url(),
        detail="予定日を過ぎています" if is_late else "",
        state=audit.shown_state.code,
        state_words=audit.shown_state.label,
        day=format_date(audit.planned_on, "short") if audit.planned_on else "",
    )


def _total(found: Sequence[Any]) -> int:
    return found[0].total if found else 0
