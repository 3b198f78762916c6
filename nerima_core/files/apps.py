from django.apps import AppConfig


class FilesConfig(AppConfig):
    """添付: stored files (scans, imported tables), checked when they come in."""

    name = "nerima_core.files"
    verbose_name = "添付"

    def ready(self) -> None:
        from nerima_core.files import checks, issued_pdfs  # noqa: F401  (checks registers itself)
        from nerima_core.files.gate.services import register_copies

        issued_pdfs.register_keeping()
        register_copies()
