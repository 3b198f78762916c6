from datetime import datetime

from django.apps import AppConfig


class OperationsConfig(AppConfig):
    """The app for server operations: backup and restore, the full export, the database move and health checks."""

    name = "nerima_privacy.operations"
    verbose_name = "運用管理"

    def ready(self) -> None:
        from nerima_core.files import issued_pdfs
        from nerima_core.notices import hourly, housekeeping, mail_filters

        housekeeping.register(lambda now: issued_pdfs.render_outstanding(), "発出した書類の保管")
        hourly.register(_notify, "稼働状況の通知")
        mail_filters.register(_is_worth_mailing)


def _notify(now: datetime) -> None:
    from nerima_privacy.operations.health import notifications  # lazy: only the worker needs this and its imports

    notifications.notify(now)


def _is_worth_mailing(url: str) -> bool:
    from nerima_privacy.operations.health import notifications

    return notifications.is_worth_mailing(url)
