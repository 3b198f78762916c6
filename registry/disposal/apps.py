from django.apps import AppConfig


class DisposalConfig(AppConfig):
    """保存年限と廃棄: what the ward has kept long enough, who needs it longer, and what was destroyed."""

    name = "registry.disposal"
    verbose_name = "保存年限と廃棄"

    def ready(self) -> None:
        from nerima_core.files import issued_pdfs
        from nerima_core.history.casekeys import purge_erased
        from nerima_core.notices import housekeeping, jobs, nightly
        from nerima_core.organization import reassignment
        from nerima_core.printing import sheets
        from registry.disposal import kinds
        from registry.disposal.models import Disposal, DisposalItem
        from registry.disposal.proposal_status import disposal_of
        from registry.disposal.proposals import PROPOSALS
        from registry.disposal.services.deciding import NAME
        from registry.disposal.services.jobs import KIND, finish_abandoned, work
        from registry.disposal.shares import DOCUMENTS, LISTS
        from registry.disposal.sheets import SHEET
        from registry.records.demo.parts import register_part
        from registry.records.proposals import mentions

        register_part("registry.disposal.demo.load_retention")
        kinds.register(PROPOSALS)
        mentions.MENTIONS.append(disposal_of)
        reassignment.register(Disposal, LISTS)
        reassignment.register(DisposalItem, DOCUMENTS)
        sheets.register(SHEET)
        issued_pdfs.register(SHEET.code, issued_on=lambda disposal: disposal.decided_on)
        jobs.register(KIND, work, name=NAME, resumable=True)
        housekeeping.register(finish_abandoned, "中断した廃棄の続行")
        nightly.register(purge_erased, "消去した鍵の完全な削除")
