from django.apps import AppConfig


class FileRegisterConfig(AppConfig):
    """個人情報ファイル: the files of personal information that the ward holds, and which of them are published."""

    name = "registry.file_register"
    verbose_name = "個人情報ファイル"

    def ready(self) -> None:
        from nerima_core.exchange import batches, registers
        from nerima_core.printing import sheets
        from registry.activities.links import register_link_count
        from registry.file_register import entry_update_sources  # noqa: F401  declares its sources
        from registry.file_register.impact import register_impact
        from registry.file_register.links import FILE_LINKS
        from registry.file_register.resources import PersonalFileResource
        from registry.file_register.scans import SCANS
        from registry.file_register.search import register_documents
        from registry.file_register.services.corrections import register_effects
        from registry.file_register.shares import register_shares
        from registry.file_register.sheets import BATCH, SHEET

        batches.register(BATCH)
        sheets.register(SHEET)
        register_shares()
        register_effects()
        register_link_count(FILE_LINKS)
        registers.register(registers.Register("files", "個人情報ファイル", PersonalFileResource, "personal_file_list"))
        register_impact()
        register_documents()
        SCANS.register()
