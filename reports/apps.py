from django.apps import AppConfig


class ReportsConfig(AppConfig):
    """運用状況: what the ward says of a year, one source of truth for every figure."""

    name = "reports"
    verbose_name = "運用状況"

    def ready(self) -> None:
        from dispatches import kinds
        from records.demo import register_part
        from reports.demo import load_reports
        from reports.paper_kind import AnnualReports
        from reports.resources import register_resource
        from reports.sheets import register_annual_report

        register_part(load_reports)
        register_annual_report()
        kinds.register(AnnualReports())
        register_resource()
