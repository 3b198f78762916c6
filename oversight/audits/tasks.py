"""Home page tasks for audits."""

from collections.abc import Iterator

from django.db.models import Exists, OuterRef, QuerySet
from django.urls import reverse, reverse_lazy

from nerima_core.common import fiscal_year
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.organization.charge_holders import SECTION_STAFF, staffed
from nerima_core.organization.models import Role
from nerima_core.web.tasks import Calendar, Due, Priority, Task, TaskSource, register
from oversight.audits.independence import own_departments, with_reporter
from oversight.audits.models import (
    Audit,
    AuditFinding,
    Auditor,
    AuditPaper,
    AuditRotation,
    AuditStatus,
    AuditTurn,
    FindingStatus,
    TrailCheck,
)
from oversight.audits.plan_access import PlanAccess, plan_access
from oversight.audits.services.findings import is_own_report


@register
class Findings(TaskSource):
    """Tasks for audit findings that must be corrected, or confirmed as corrected.

    Only the first kind has a deadline.
    """

    code, title, order = "audit_findings", "監査の指摘事項", 110
    verb = "改善の報告を確認する"
    button = "報告を確認"
    assumed_days = 14
    actions = ("report_improvement", "confirm_improvement")
    counted_in, list_url = "finding_list", reverse_lazy("finding_list")
    detail = "{row.audit.name}"
    due = "due_on"
    calendar = Calendar("findings", title, 100, actions=("view_auditfinding",))
    related, can_return = ["audit__department__parent"], True
    queryset = AuditFinding.objects.followed_up()

    def read(self, rows: QuerySet) -> QuerySet:
        findings: QuerySet = super().read(with_reporter(rows, "report_improvement"))
        return findings

    def task(self, row: AuditFinding) -> Task:
        if row.status == FindingStatus.OPEN:
            form = reverse("report_improvement", args=[row.pk])
            task = self.line(row, verb="指摘事項の改善を報告する", button="報告", step_url=form)
            return self.owed_by(row.audit.department_id, task, "指摘事項の改善を督促する")
        is_own = row.audit.department_id in own_departments(self.user) or is_own_report(row, self.user, self.day)
        return self.line(row, countdown=None, priority=Priority.REVIEW, is_awaited=is_own)

    def dates(self, row: AuditFinding) -> Iterator[Due]:
        if row.status == FindingStatus.OPEN:
            yield from self.entry(row)


@register
class PlannedAudits(TaskSource):
    """Tasks for the audits that the user may view and whose result is not finalized.

    A user who has no step to take, such as the audited department's staff, gets only a note.
    """

    code, title, order = "audits", "監査の予定", 111
    actions = ("view_audit",)
    late_verb, counted_in, list_url = "監査の実施を督促する", None, reverse_lazy("audit_list")
    due, related = "planned_on", ["department__parent"]
    calendar = Calendar("audits", "監査", 110)
    queryset = Audit.objects.filter(status=AuditStatus.PLANNED)
    staff_roles = [Role.CLERK, Role.IT, Role.OFFICE]
    is_personal = False

    def read(self, rows: QuerySet) -> QuerySet:
        team = Auditor.objects.in_use().filter(audit=OuterRef("pk"))
        own, able = (
            team.filter(department__in=one)
            for one in (self.user.department_ids_today, staffed(SECTION_STAFF, self.day))
        )
        return super().read(rows.annotate(is_by_own_people=Exists(own), has_team=Exists(team), has_users=Exists(able)))

    def task(self, row: Audit) -> Task:
        is_late, roles = not row.held_on and (row.planned_on or self.day) < self.day, self.user.roles_today
        # The office enters the result if the auditors have no accounts, and otherwise only finalizes it.
        is_offices = Role.OFFICE in roles and (row.held_on or not row.has_users)
        step = "監査の結果を確定する" if row.held_on else "監査を実施する" if row.has_team else "監査員を指名する"
        if is_offices or Role.AUDITOR in roles:
            verb = step
        else:
            verb = "監査を実施する" if row.is_by_own_people else self.late_verb * (is_late and Role.OFFICE in roles)
        is_own = row.department_id in self.user.department_ids_today
        access = plan_access(row.department, self.user, self.day) if verb == step and is_own else PlanAccess.FREE
        if access is PlanAccess.REFUSED:
            verb = ""
        elif access is PlanAccess.WITH_REASON and row.has_team:  # nobody can finalize the result yet
            verb = "監査の担当の登録を依頼する"
        countdown = self.countdown(row.planned_on) if verb and row.planned_on and not row.held_on else None
        detail = "予定日を過ぎています" if is_late else ""
        if is_own and not (is_late or row.held_on or verb):
            # The precheck saves nothing and could never complete a task, so this is only a note.
            detail = "監査の予告です。登録の漏れや誤りは、「事前点検」で先に確かめられます。"
        target = None if row.held_on else row.planned_on
        return self.line(row, detail=detail, countdown=countdown, verb=verb, since=row.held_on, target=target)

    def dates(self, row: Audit) -> Iterator[Due]:
        if not row.held_on:
            yield from self.entry(row, is_event=True)


@register
class AuditsToPlan(TaskSource):
    """The task to plan audits when the rotation (中期監査計画) assigns departments to this year but it has no audit
    yet.
    """

    code = "audits_to_plan"
    title = "計画していない監査"
    order = 111
    verb = "監査を計画する"
    button = "計画"
    actions = ("plan_audit",)
    counted_in = "audit_list"
    ordering = ["pk"]
    is_personal = False

    def rows(self) -> QuerySet:
        year = fiscal_year.of(self.day)
        audits = Audit.objects.standing()
        served = audits.filter(department=OuterRef("department"), fiscal_year__gte=OuterRef("rotation__first_year"))
        turns = AuditTurn.objects.filter(~Exists(served), rotation=OuterRef("pk"), fiscal_year=year)
        rotations: QuerySet = AuditRotation.objects.overlapping(year, year)
        return rotations.filter(Exists(turns), ~Exists(audits.filter(fiscal_year=year)))

    def task(self, row: AuditRotation) -> Task:
        year = fiscal_year.of(self.day)
        return Task(
            f"{fiscal_year.label(year)}の監査",
            reverse("rotation_list"),
            detail="中期監査計画に、この年度の対象の課があります。",
            state=("waiting", "未計画"),
            target=fiscal_year.last_day(year),
            step_url=reverse("plan_audit"),
            key=f"{self.code}:{year}",
        )


@register
class PaperDrafts(TaskSource):
    """Tasks for draft audit reports. Once approval is requested (決裁依頼), the Dispatch's task takes over."""

    code, title, order = "audit_papers", "作成中の監査の資料", 112
    verb = "監査の資料を仕上げて発出する"
    button = "資料を作成"
    actions, counted_in = ("edit_audit_paper",), "audit_list"
    is_personal = False

    def rows(self) -> QuerySet:
        asked = Dispatch.objects.filter(kind=AuditPaper.PAPER_KIND).exclude(approval="", digest="")
        return AuditPaper.objects.filter(status=PaperStatus.DRAFT).exclude(pk__in=asked.values("row"))

    def task(self, row: AuditPaper) -> Task:
        return self.line(row, not_before=row.paper_day)


@register
class TrailFaults(TaskSource):
    """The auditor's task for when the latest check of the audit trail found tampering.

    The office and the administrator see this among the system's operational problems instead.
    """

    code, title, order = "trail_faults", "履歴の検証", 4
    verb = "履歴の異常を調査する"
    button = "異常を調査"
    assumed_days = 0
    actions, roles, counted_in = ("view_trailcheck",), [Role.AUDITOR], "trail_check_list"
    queryset = TrailCheck.objects.filter(pk__in=TrailCheck.objects.values("pk")[:1], fault_count__gt=0)
    is_personal = False

    def task(self, row: TrailCheck) -> Task:
        return Task(str(row), row.get_absolute_url(), "台帳または履歴が、システムを経由せずに書き換えられています。")
