from django.apps import AppConfig


class ReportsConfig(AppConfig):
    """運用状況: what the ward says of a year, one source of truth for every figure."""

    name = "nerima_privacy.reports"
    verbose_name = "運用状況"

    def ready(self) -> None:
        from incidents.publication.signals import table_corrected
        from nerima_core.common import carried_totals
        from nerima_core.dispatches import kinds
        from nerima_core.exchange import registers
        from nerima_core.history.rechecks import comparisons
        from nerima_core.organization import reassignment
        from nerima_privacy.reports.commission_visits.evidence import finding_tables
        from nerima_privacy.reports.commission_visits.shares import OPEN_FINDINGS
        from nerima_privacy.reports.models import VisitedDepartment, VisitFinding
        from nerima_privacy.reports.paper_kind import AnnualReports
        from nerima_privacy.reports.provenance import load_carried_totals
        from nerima_privacy.reports.rechecks import ISSUED_REPORTS
        from nerima_privacy.reports.resources import CARRIED_OVER
        from nerima_privacy.reports.services.errata import follow_corrected_table
        from nerima_privacy.reports.sheets import register_annual_report
        from oversight.safeguards.board import tables
        from registry.records.demo.parts import register_part

        register_part("nerima_privacy.reports.demo.load_reports")
        register_annual_report()
        carried_totals.register_reader(load_carried_totals)
        kinds.register(AnnualReports())
        registers.register(CARRIED_OVER)
        comparisons.register(ISSUED_REPORTS)
        reassignment.exempt(VisitedDepartment, "department", "調査を受けたときの課であり、改正ののちも変わらない")
        reassignment.register(VisitFinding, OPEN_FINDINGS)
        tables.register(finding_tables)
        table_corrected.connect(follow_corrected_table)
