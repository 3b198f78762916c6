from django.apps import AppConfig
from django.db.models.signals import post_migrate


class AuditsConfig(AppConfig):
    """監査と研修: whether the departments keep the rules on personal data, and what is done that they do."""

    name = "oversight.audits"
    verbose_name = "監査・研修"

    def ready(self) -> None:
        from disclosures.models import Erasure
        from nerima_core.dispatches import kinds
        from nerima_core.files import issued_pdfs
        from nerima_core.history.signals import rows_written
        from nerima_core.notices import hourly, housekeeping, jobs, nightly
        from nerima_core.notices.workers import ticker
        from nerima_core.printing import sheets
        from nerima_core.search import documents
        from oversight.audits.disposing import AUDITS
        from oversight.audits.keeping import register_purposes
        from oversight.audits.paper_kind import AuditPapers
        from oversight.audits.search import AUDIT_DOCUMENTS, TRAINING_DOCUMENTS
        from oversight.audits.services import trail_checks
        from oversight.audits.shares import register_shares
        from oversight.audits.sheets import AUDIT_PAPER_SHEET
        from oversight.audits.trail.backlog import group_one_batch, index_one_batch
        from oversight.audits.trail.erasures import blank_erased_texts
        from oversight.audits.trail.indexing import complete
        from oversight.audits.upgrading import after_migrate
        from registry.disposal import kinds as disposal_kinds
        from registry.records.demo.parts import register_part

        register_part("oversight.audits.demo.load_audits")
        housekeeping.register(lambda now: complete(), "変更履歴の索引の更新")
        hourly.register(lambda now: complete(), "変更履歴の索引の更新")
        ticker.register(index_one_batch)
        ticker.register(group_one_batch)
        rows_written.connect(blank_erased_texts, sender=Erasure)
        register_purposes()
        documents.register(AUDIT_DOCUMENTS)
        documents.register(TRAINING_DOCUMENTS)
        register_shares()
        sheets.register(AUDIT_PAPER_SHEET)
        issued_pdfs.register_stored(AUDIT_PAPER_SHEET.code, file=lambda paper: paper.file)
        kinds.register(AuditPapers())
        disposal_kinds.register(AUDITS)
        post_migrate.connect(after_migrate, sender=self)
        jobs.register(trail_checks.KIND, trail_checks.work, name="履歴の検証", repeatable=True)
        nightly.register(trail_checks.check_nightly, trail_checks.TITLE)
