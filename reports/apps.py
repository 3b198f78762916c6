from django.apps import AppConfig


class ReportsConfig(AppConfig):
    """運用状況: what the ward says of a year, one source of truth for every figure."""

    name = "reports"
    verbose_name = "運用状況"

    def ready(self) -> None:
        from dispatches import kinds
        from history.rechecks import comparisons
        from organization import reassignment
        from records.demo.demo import register_part
        from reports.demo import load_reports
        from reports.models import VisitedDepartment, VisitFinding
        from reports.paper_kind import AnnualReports
        from reports.rechecks import ISSUED_REPORTS
        from reports.resources import register_resource
        from reports.sheets import register_annual_report
        from reports.visits.evidence import finding_tables
        from reports.visits.shares import OPEN_FINDINGS
        from safeguards.board import tables

        register_part(load_reports)
        register_annual_report()
        kinds.register(AnnualReports())
        register_resource()
        comparisons.register(ISSUED_REPORTS)
        reassignment.exempt(VisitedDepartment, "department", "調査を受けたときの課であり、改正ののちも変わらない")
        reassignment.register(VisitFinding, OPEN_FINDINGS)
        tables.register(finding_tables)
