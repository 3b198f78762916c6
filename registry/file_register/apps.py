from django.apps import AppConfig


class FileRegisterConfig(AppConfig):
    """個人情報ファイル: the files of personal information that the ward holds, and which of them are published."""

    name = "registry.file_register"
    verbose_name = "個人情報ファイル"

    def ready(self) -> None:
        from registry.file_register import copies  # noqa: F401  declares its sources
        from registry.file_register.impact import register_impact
        from registry.file_register.links import register_links
        from registry.file_register.resources import register_resource
        from registry.file_register.scans import SCANS
        from registry.file_register.search import register_documents
        from registry.file_register.services.corrections import register_effects
        from registry.file_register.shares import register_shares
        from registry.file_register.sheets import register_sheets

        register_sheets()
        register_shares()
        register_effects()
        register_links()
        register_resource()
        register_impact()
        register_documents()
        SCANS.register()
