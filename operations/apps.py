from django.apps import AppConfig


class OperationsConfig(AppConfig):
    """Running a server: backup and restore, the full export, the database move, health checks."""

    name = "operations"
    verbose_name = "運用管理"

    def ready(self) -> None:
        from files import issued
        from notices import housekeeping

        housekeeping.register(lambda now: issued.print_owed())
