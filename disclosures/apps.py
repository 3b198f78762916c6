from django.apps import AppConfig


class DisclosuresConfig(AppConfig):
    """開示等請求: requests of persons for what the ward holds about them, and by when each is decided."""

    name = "disclosures"
    verbose_name = "開示等請求"

    def ready(self) -> None:
        from django.db.models.signals import post_migrate

        from disclosures.appeals.board_opinions import register_reports
        from disclosures.cases.sheets.erasure import register_erasure
        from disclosures.cases.sheets.request_form import REQUEST_FORM_SHEET
        from disclosures.deadlines.services.deadlines import recount_all, recount_rolling
        from disclosures.decisions.services.department_answers import DRAFTING
        from disclosures.disposing import register_requests
        from disclosures.execution.sheets import register_cost_sheets
        from disclosures.kinds import ACT_BEGINS, RequestKind, kinds_on
        from disclosures.letters.defaults import counter_place, counter_places
        from disclosures.letters.paper_kind import LETTERS
        from disclosures.letters.sheets.letters import register_letters
        from disclosures.models import ClosedDay, TermPolicy
        from disclosures.redaction.jobs import register_redaction
        from disclosures.redaction.services.upload_checks import register_jobs
        from disclosures.requesters.services.names import register_guard
        from disclosures.search import DOCUMENTS
        from disclosures.shares import register_shares
        from disclosures.upgrading import after_migrate
        from nerima_core.common import service_counter
        from nerima_core.dispatches import kinds
        from nerima_core.history import actions
        from nerima_core.history.signals import rows_written
        from nerima_core.organization import features
        from nerima_core.printing import sheets
        from nerima_core.search import documents
        from registry.records.demo.parts import register_part

        features.OF_THE_ORDINANCE.update(f"kind={kind}" for kind in RequestKind if kind not in kinds_on(ACT_BEGINS))
        actions.register(DRAFTING, "照会への回答の一時保存")
        service_counter.register("place", counter_place)
        service_counter.PLACE_TRAILS.append(counter_places)
        rows_written.connect(recount_all, sender=TermPolicy)
        rows_written.connect(recount_rolling, sender=ClosedDay)
        post_migrate.connect(after_migrate, sender=self)
        register_part("disclosures.demo.demo.load_terms")
        register_part("disclosures.demo.demo_requests.load_requests")
        register_guard()
        documents.register(DOCUMENTS)
        register_shares()
        register_erasure()
        register_cost_sheets()
        register_jobs()
        register_redaction()
        register_requests()
        register_letters()
        kinds.register(LETTERS)
        register_reports()
        sheets.register(REQUEST_FORM_SHEET)
