from django.apps import AppConfig


class SearchConfig(AppConfig):
    """検索: one table of folded texts over all registers, the same answers on both databases."""

    name = "nerima_core.search"
    verbose_name = "検索"

    def ready(self) -> None:
        from nerima_core.history.signals import rows_written
        from nerima_core.search.writing import renew_after

        rows_written.connect(renew_after, dispatch_uid="search")
