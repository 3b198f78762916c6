"""What a database of an earlier release needs beyond its migrations. A migration cannot write to the audit trail."""

from typing import Any

from django.db import DEFAULT_DB_ALIAS, connection
from django.db.migrations.executor import MigrationExecutor
from django.utils import timezone

from audits.models import AuditItem
from audits.services.items import SAMPLE_NOTE, replace_sample_items
from history.writing import SYSTEM


def after_migrate(using: str, **kwargs: Any) -> None:
    """Receiver of `post_migrate`; does nothing before the last migration is applied."""
    if using != DEFAULT_DB_ALIAS or AuditItem._meta.db_table not in connection.introspection.table_names():
        return
    if not AuditItem.objects.filter(source_note=SAMPLE_NOTE, valid_to=None).exists():
        return
    executor = MigrationExecutor(connection)
    if not executor.migration_plan(executor.loader.graph.leaf_nodes()):
        replace_sample_items(actor=SYSTEM, on=timezone.localdate())
