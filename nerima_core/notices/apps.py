from django.apps import AppConfig


class NoticesConfig(AppConfig):
    """お知らせ: what the application tells people, and the long work that it does in the background."""

    name = "nerima_core.notices"
    verbose_name = "お知らせ"

    def ready(self) -> None:
        from nerima_core.history.signals import rows_written
        from nerima_core.notices import access_changes, outcome_notifications, queue, receivers  # noqa: F401  (the last two listen to the worker)
        from nerima_core.organization.models import AccessChange

        rows_written.connect(access_changes.notify, sender=AccessChange)
        rows_written.connect(outcome_notifications.notify)
