"""Build the list of an audit's steps (監査の手順), following the rules in `audits.services`."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from functools import cached_property

from django.urls import reverse
from django.utils import timezone

from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import Status
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.steps import UNDER_WAY, paper_step
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.web.steps import Button, Step, StepLink
from oversight.audits.independence import OwnDepartment
from oversight.audits.models import Audit, AuditFinding, Auditor, AuditPaper, AuditStatus, FindingStatus
from oversight.audits.plan_access import has_outside_planner
from oversight.audits.services.results import Gaps, gaps_of, require_independent_team

_NO_FINALIZER = (
    "結果を確定できる利用者がいません。"
    "監査対象の課に属さない職員に役割「監査」を登録するよう、管理者に依頼してください。"
)


@dataclass(frozen=True)
class AuditProgress:
    """Builds the steps that show an audit's progress. `may` contains the actions that `user` may do on the audit."""

    audit: Audit
    team: Sequence[Auditor]
    findings: Sequence[AuditFinding]
    user: User
    may: Collection[str]
    hides_result: bool

    @property
    def is_settled(self) -> bool:
        """Whether the audit's result has been finalized."""
        return self.audit.status == AuditStatus.SETTLED

    @cached_property
    def gaps(self) -> Gaps:
        """What the audit's result still lacks. Empty once it is finalized, even for an incomplete migrated record."""
        return Gaps() if self.is_settled else gaps_of(self.audit)

    def steps(self) -> list[Step]:
        """Return the audit's steps, or [] if it was cancelled."""
        if self.audit.status == AuditStatus.DROPPED:
            return []
        writing_up = (
            [self._awaited_result()] if self.hides_result else [self._results(), self._findings(), self._settling()]
        )
        found = [self._plan(), self._team(), *writing_up, self._follow_up()]
        return [*found, self._paper()] if rules.may(self.user, "draft_audit_paper") else found

    def _plan(self) -> Step:
        day = self.audit.planned_on
        note = f"{format_date(day)}に実施予定" if day else "" if self.audit.held_on else "予定日は未定です。"
        return Step("計画", done=True, note=note)

    def _team(self) -> Step:
        title = "監査員の指名"
        if not self.gaps.lacks_auditor:
            return Step(title, done=True, note="、".join(map(str, self.team)))
        button = self._button("name_auditor", "監査員を指名")
        note = (
            "監査対象の課の職員は指名できません。"
            if button
            else localize("情報公開課または監査の担当（監査対象の課の職員を除く）が指名します。")
        )
        return Step(title, note=note, button=button)

    def _precheck(self) -> StepLink:
        query = f"?as_of={format_date(self.audit.held_on, 'short')}" if self.audit.held_on else ""
        return StepLink("事前点検", reverse("audit_precheck", args=[self.audit.pk]) + query)

    def _awaited_result(self) -> Step:
        note = "結果、所見および指摘事項は、確定の後に表示します。"
        if not has_outside_planner(self.audit.department, timezone.localdate()):
            note += _NO_FINALIZER
        due = None if self.audit.held_on else self.audit.planned_on
        return Step("監査の実施と結果の確定", note=note, links=[self._precheck()], due=due, is_event=True)

    def _results(self) -> Step:
        title, audit = "監査の実施と結果の入力", self.audit
        links = [self._precheck()]
        if audit.held_on and not self.gaps.unanswered:
            links += self._link("answer_audit", "結果を編集")
            return Step(title, done=True, note=f"{format_date(audit.held_on)}に実施", links=links)
        note = "監査員が、実施日と項目ごとの結果を入力します。"
        if audit.held_on:
            note = f"結果が未入力の監査項目：{'、'.join(item.mark for item in self.gaps.unanswered)}"
        due = None if audit.held_on else audit.planned_on
        return Step(
            title, note=note, links=links, button=self._button("answer_audit", "結果を入力"), due=due, is_event=True
        )

    def _findings(self) -> Step:
        title, gaps = "指摘事項の登録", self.gaps
        if gaps.without_finding:
            marks = "、".join(item.mark for item in gaps.without_finding)
            button = self._button("add_finding", "指摘事項を登録", f"?item={gaps.without_finding[0].pk}")
            return Step(title, note=f"「行っていない」の監査項目（{marks}）には、指摘事項が必要です。", button=button)
        if gaps.contradicted:
            marks = "、".join(item.mark for item in gaps.contradicted)
            note = f"指摘事項のある監査項目（{marks}）は、結果を「行っていない」にするか、指摘事項を見直してください。"
            links = [StepLink("指摘事項", "#findings")]
            return Step(title, note=note, links=links, button=self._button("answer_audit", "結果を編集"))
        if not self.audit.held_on or gaps.unanswered:
            return Step(title, note="「行っていない」の監査項目がある場合に登録します。")
        if self.findings:
            return Step(title, done=True, note=f"{len(self.findings)}件")
        return Step(title, unneeded=True, note="指摘事項はありません。")

    def _settling(self) -> Step:
        title = "結果の確定"
        if self.is_settled:
            return Step(title, done=True)
        if self.gaps.messages:
            return Step(title, note="手順2から4の完了後に確定できます。")
        try:
            require_independent_team(self.audit)
        except OwnDepartment as refusal:
            return Step(title, note=str(refusal), links=[StepLink("監査員", "#team")])
        if "settle_audit" not in self.may:
            return Step(title, note=localize("情報公開課または監査の担当（監査対象の課の職員を除く）が確定します。"))
        button = Button("結果を確定", reverse("settle_audit", args=[self.audit.pk]), post=True)
        note, undated = "確定すると、監査対象の課に通知します。", [one for one in self.findings if not one.due_on]
        note += f"改善の期限がない指摘事項が{len(undated)}件あります。" if undated else ""
        links = [StepLink("期限を入力", reverse("edit_finding", args=[one.pk])) for one in undated[:1]]
        return Step(title, note=note, links=links, button=button)

    def _follow_up(self) -> Step:
        title = "改善の報告と確認"
        if not self.is_settled:
            return Step(title, note="結果の確定後、監査対象の課が指摘事項ごとに報告します。")
        if not self.findings:
            return Step(title, unneeded=True)
        waiting = [one for one in self.findings if one.status == FindingStatus.OPEN]
        reported = [one for one in self.findings if one.status == FindingStatus.REPORTED]
        if not waiting and not reported:
            return Step(title, done=True, note="すべて改善済みです。")
        button = None
        if reported and "confirm_improvement" in self.may:
            button = Button("改善の報告を確認", reported[0].get_absolute_url())
        elif waiting and rules.may_on(self.user, "report_improvement", waiting[0]) and self._is_audited():
            button = Button("改善を報告", reverse("report_improvement", args=[waiting[0].pk]))
        note = f"監査対象の課の報告待ち{len(waiting)}件、確認待ち{len(reported)}件"
        due = min((one.due_on for one in waiting if one.due_on), default=None)
        return Step(title, note=note, links=[StepLink("指摘事項", "#findings")], button=button, due=due)

    def _is_audited(self) -> bool:
        """Return whether the user should get the audited department's steps, as one who may not confirm its
        improvements.

        The privacy office may also report improvements for a department, but that is not the office's next step.
        """
        return "confirm_improvement" not in self.may

    def _paper(self) -> Step:
        """Return the step for the yearly report to the council.

        One report covers all audits of the year, so the step is optional and blocks none of them.
        """
        title, audit = "審議会への報告資料（年度ごと）", self.audit
        rows = AuditPaper.objects.standing().with_dispatch().filter(fiscal_year=audit.fiscal_year).order_by("pk")
        papers = [one for one in rows if one.stage != Status.CANCELLED]
        paper = papers[-1] if papers else None
        if paper is not None and paper.stage in UNDER_WAY:
            url = reverse("issue_audit_paper", args=[paper.pk])
            shown = {"paper": "資料", "url": paper.get_absolute_url(), "issue_url": url}
            return paper_step(Step(title, optional=True), paper.stage, paper.dispatch_key, **shown)
        if paper is not None and paper.status == PaperStatus.ISSUED:
            return Step(title, done=True, links=[StepLink(f"{audit.year_label}の資料", paper.get_absolute_url())])
        if not self.is_settled:
            return Step(title, optional=True, note="結果の確定後に作成します。")
        if paper is not None:
            return Step(
                title, optional=True, note="下書きがあります。", button=Button("資料を確認", paper.get_absolute_url())
            )
        button = Button("資料を作成", f"{reverse('draft_audit_paper')}?year={audit.fiscal_year}")
        return Step(title, optional=True, note=f"{audit.year_label}の監査の結果から下書きを作成します。", button=button)

    def _button(self, action: str, label: str, query: str = "") -> Button | None:
        return Button(label, reverse(action, args=[self.audit.pk]) + query) if action in self.may else None

    def _link(self, action: str, label: str) -> list[StepLink]:
        return [StepLink(label, reverse(action, args=[self.audit.pk]))] if action in self.may else []
