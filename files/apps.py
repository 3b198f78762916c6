from django.apps import AppConfig


class FilesConfig(AppConfig):
    """添付: stored files (scans, imported tables), checked when they come in."""

    name = "files"
    verbose_name = "添付"

    def ready(self) -> None:
        from files import checks, issued  # noqa: F401  (checks registers itself)
        from files.gate.services import register_copies

        issued.register_keeping()
        register_copies()
