from django.apps import AppConfig
from django.db.models.signals import post_migrate


class IncidentsConfig(AppConfig):
    """事故: 個人情報に係る事務処理ミス, and what the law asks for when data leaked."""

    name = "incidents"
    verbose_name = "事故"

    def ready(self) -> None:
        from incidents.cases.links import incidents_panel
        from incidents.cases.reopened_duties import ENDED_INCIDENTS, PUBLISHED_TABLES
        from incidents.disposing import register_incidents
        from incidents.importing.resources import register_resource
        from incidents.keeping import register_purposes
        from incidents.models import Incident, LeakPolicy
        from incidents.publication.publishing import CORRECTED
        from incidents.publication.sheets import register_yearly_table
        from incidents.search import register_documents
        from incidents.shares import register_shares
        from incidents.statements.files import register_statement_files
        from incidents.statements.paper_kind import STATEMENTS
        from incidents.statements.sheets import register_statements
        from incidents.upgrading import after_migrate
        from nerima_core.dispatches import kinds
        from nerima_core.history import actions
        from nerima_core.history.rechecks import comparisons
        from nerima_core.web.templatetags.components import RELATED_PANELS
        from registry.activities.count_columns import register_count
        from registry.file_register import ordinance_categories
        from registry.records.demo.parts import register_part

        actions.register(CORRECTED, "事故の公表内容の訂正", effect=actions.Effect.SAVE)
        register_count("事故", Incident.objects.as_of, "view_incident")
        for part in (
            "incidents.demo.demo.load_incidents",
            "incidents.demo.demo_statements.load_statements",
            "incidents.demo.demo_publication.load_publication",
        ):
            register_part(part)
        ordinance_categories.register_source(
            lambda day: LeakPolicy.objects.as_of(day).filter(names_ordinance_care=False).exists()
        )
        register_documents()
        register_purposes()
        register_statement_files()
        register_shares()
        register_statements()
        kinds.register(STATEMENTS)
        register_yearly_table()
        register_resource()
        register_incidents()
        comparisons.register(ENDED_INCIDENTS, PUBLISHED_TABLES)
        RELATED_PANELS.append(incidents_panel)
        post_migrate.connect(after_migrate, sender=self)
