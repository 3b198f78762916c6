from django.apps import AppConfig, apps
from django.db.models.signals import post_migrate


class HomeConfig(AppConfig):
    """はじめの画面: each role's first page."""

    name = "home"
    verbose_name = "ホーム"

    def ready(self) -> None:
        from files import private
        from files.services import discard_old_files
        from history.signals import rows_written
        from history.writing import SYSTEM
        from home import issued_sheets, sheet_samples
        from home.layout_words import follow_release, follow_ward
        from notices import housekeeping
        from organization.models import Ward
        from printing import caching
        from signin import services

        housekeeping.register(lambda now: discard_old_files(actor=SYSTEM, at=now))
        housekeeping.register(private.sweep)
        housekeeping.register(services.tidy)
        housekeeping.register(caching.tidy)
        rows_written.connect(follow_ward, sender=Ward)
        # The signal is sent only for applications with models.
        post_migrate.connect(follow_release, sender=apps.get_app_config("printing"))
        issued_sheets.register()
        sheet_samples.register()
