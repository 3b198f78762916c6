from django.apps import AppConfig


class HomeConfig(AppConfig):
    """はじめの画面: each role's first page."""

    name = "home"
    verbose_name = "はじめの画面"

    def ready(self) -> None:
        from files import private
        from files.services import discard_old_files
        from history.writing import SYSTEM
        from notices import housekeeping
        from printing import caching
        from signin import services

        housekeeping.register(lambda now: discard_old_files(actor=SYSTEM, at=now))
        housekeeping.register(private.sweep)
        housekeeping.register(services.tidy)
        housekeeping.register(caching.tidy)
