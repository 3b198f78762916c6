"""The PaperKind for audit reports (監査の資料). An auditor approves them, never an audited department."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any

from nerima_core.common import municipality
from nerima_core.dispatches.kinds import Description, LayoutUse, Options, PaperKind, finished_page
from nerima_core.dispatches.models import AUDIT, Dispatch, Way
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.locks import dispatch_for_draft
from nerima_core.history.fact_snapshots import ChangedFact, Fact
from nerima_core.history.write_context import Actor
from nerima_core.organization.models import User
from nerima_core.organization.municipality import organ_name
from nerima_core.organization.paper_approvals import entered_on
from nerima_core.printing import sheets
from nerima_core.printing.prose.placeholders import TO_FILL
from oversight.audits import drafting
from oversight.audits.independence import is_own_audit
from oversight.audits.models import Audit, AuditItem, AuditPaper, AuditStatus
from oversight.audits.services import papers as services
from oversight.audits.sheets import CODE


class AuditPapers(PaperKind):
    code, label, model, desk = AuditPaper.PAPER_KIND, "監査の資料", AuditPaper, AUDIT
    action, route, read_action = "issue_audit_paper", "view_auditpaper", "view_auditpaper"
    print_route = "print_audit_paper"
    ways = (Way.MEETING, Way.LETTER, Way.MAIL, Way.OTHER)
    can_be_corrected = is_dated_at_issue = True
    subject_models = (Audit,)

    def describe(self, row: Any, options: Options) -> Description:
        return Description(f"{row.year_label}　{row.title}", organ_name(), row.paper_day)

    def page(self, row: Any, options: Options) -> str:
        return finished_page(CODE, row, row.paper_day)

    def layout_use(self, row: AuditPaper, options: Options) -> LayoutUse | None:
        if row.status != PaperStatus.DRAFT:
            return None
        items = AuditItem.objects.as_of(row.paper_day)

        def render(layout: sheets.Layout) -> str:
            texts = [getattr(row, section["key"], "") for section in layout["wording"]["sections"]]
            return "\n".join([drafting.overview(layout["wording"], items), *texts])

        layout = sheets.layout_for(sheets.get(CODE), row, today=row.paper_day).as_mapping()
        return LayoutUse(layout, row.paper_day, lambda: [row.overview, row.results, *map(str, items)], render)

    def facts(self, row: AuditPaper) -> list[Fact]:
        return services.facts_of(row)

    def changes(self, row: AuditPaper, dispatch: Dispatch) -> list[ChangedFact]:
        if row.status != PaperStatus.DRAFT:
            return []
        # A draft of an earlier release has no Dispatch for the refresh button, so its issuer is compared only once
        # approval is requested (決裁依頼).
        issuer = services.present_issuer(row) if dispatch.pk else row.issuer
        renamed = [ChangedFact("発出者", row.issuer, issuer)] if issuer != row.issuer else []
        return renamed + super().changes(row, dispatch)

    def cautions(self, row: AuditPaper) -> Iterator[str]:
        """Yield how the draft's table differs from the finalized results, since an audited office may edit it."""
        results = next(fact.value for fact in self.facts(row) if fact.name == "results")
        missing, added = drafting.table_differences(results, row.results)
        missing = [line for line in missing if TO_FILL not in line]  # an audit without a result
        for label, lines in (("資料の表にない行", missing), ("確定した結果にない行", added)):
            if lines:
                yield f"結果概要の表が、確定した監査の結果と異なります。{label}：「{'」「'.join(lines)}」"

    def take_facts(self, row: AuditPaper, on: date, actor: Actor) -> None:
        services.take_facts(row, dispatch_for_draft(self, row).made_from, actor)

    def set_day(self, row: AuditPaper, day: date) -> None:
        row.paper_day = day

    def require_ready(self, row: Any, options: Options, on: date, actor: Actor) -> None:
        services.require_ready(row, actor)

    def why_not_approver(self, row: Any, approver: User | str, on: date) -> str:
        audited = {
            audit.department for audit in Audit.objects.in_fiscal_year(row.fiscal_year).select_related("department")
        }
        if isinstance(approver, str):
            names = [municipality.current().office, *(name for one in audited for name in (one.name, one.head_title))]
            is_concerned = any(name and name in approver for name in names)
        else:
            is_concerned = any(is_own_audit(approver, one, on) for one in audited)
        return "監査の資料は、監査対象の課に属さない監査の担当者が決裁します。" if is_concerned else ""

    def case_began_on(self, row: AuditPaper) -> date:
        held = Audit.objects.in_fiscal_year(row.fiscal_year).exclude(held_on=None).values_list("held_on", flat=True)
        return min([entered_on(row), *filter(None, held)]) if held else date.min

    def orphans(self, written: Sequence[Any] | None) -> list[int]:
        """Return the ids of the draft audit reports whose fiscal year has no audit left.

        If `written` is given, only the years of the cancelled audits in it are checked.
        """
        drafts = AuditPaper.objects.filter(status=PaperStatus.DRAFT)
        if written is not None:
            years = [one.fiscal_year for one in written if one.status == AuditStatus.DROPPED]
            drafts = drafts.filter(fiscal_year__in=years)
        planned = Audit.objects.standing().values("fiscal_year")
        return list(drafts.exclude(fiscal_year__in=planned).values_list("pk", flat=True))

    def draft_correction(self, row: Any, sentence: str, on: date, actor: Actor) -> Any:
        return services.draft_correction(row, sentence, on, actor)
