from typing import Any

from django.apps import AppConfig
from django.db import connections, transaction
from django.db.models.signals import post_migrate, pre_migrate


class HistoryConfig(AppConfig):
    """The app for the append-only audit trail (履歴) of every tracked table."""

    name = "nerima_core.history"
    verbose_name = "履歴"

    def ready(self) -> None:
        from nerima_core.history import checks, signals  # noqa: F401  (connects the receivers)

        pre_migrate.connect(_drop_triggers, sender=self)
        post_migrate.connect(_protect_trail, sender=self)


def _drop_triggers(using: str, **kwargs: Any) -> None:
    from nerima_core.history import triggers

    triggers.drop(connections[using])


def _protect_trail(using: str, **kwargs: Any) -> None:
    """Install the triggers that make the audit trail's tables append-only, after a migration.

    If the chain is empty, the existing history rows become its first links. SQLite is also kept from reusing the
    primary keys of deleted rows.
    """
    from nerima_core.history import chain, deleted_rows, triggers
    from nerima_core.history.links import Link

    connection = connections[using]
    there = set(connection.introspection.table_names())
    tables = {name: model for name, model in chain.tables().items() if name in there}
    if Link._meta.db_table not in there:
        return
    if not Link.objects.exists():
        with transaction.atomic(using=using):
            for model in tables.values():
                chain.await_link(model, model.objects.order_by("pk").values_list("pk", flat=True))
    triggers.install(connection, [*tables, Link._meta.db_table])
    deleted_rows.reserve_keys(connection, [(model.instance_type, name) for name, model in tables.items()])
