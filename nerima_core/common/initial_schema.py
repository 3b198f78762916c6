"""Creates the tables of an empty database in one pass.

Django renders every related model again for each migration operation, which takes most of the time of a first start.
An empty database needs only the final state of an app whose migrations do nothing but change its schema. A data
migration that has nothing to do on empty tables keeps its app on this path with `elidable=True`, as for squashing.
"""

from typing import NamedTuple

from django.apps.registry import Apps
from django.db import migrations
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.migrations.executor import MigrationExecutor
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.operations.fields import FieldOperation
from django.db.migrations.operations.models import IndexOperation, ModelOperation
from django.db.migrations.recorder import MigrationRecorder

from nerima_core.common.migrating import CreateModels, Relabel
from nerima_core.common.schema_version import project_labels

_SCHEMA_OPERATIONS = (CreateModels, Relabel, ModelOperation, FieldOperation, IndexOperation)


class InitialSchema(NamedTuple):
    """The migrations that were applied to an empty database, in their order, and the models that they result in."""

    applied: list[migrations.Migration]
    apps: Apps


def create_initial_schema(connection: BaseDatabaseWrapper) -> InitialSchema | None:
    """Apply all migrations to a database that has none. Return None if Django's own `migrate` must handle it."""
    if MigrationRecorder(connection).applied_migrations():
        return None
    executor = MigrationExecutor(connection)
    loader = executor.loader
    if loader.detect_conflicts():
        return None
    graph = loader.graph
    plan = executor.migration_plan(graph.leaf_nodes())
    replayed = _apps_to_replay(loader)
    executor.migrate([leaf for leaf in graph.leaf_nodes() if leaf[0] in replayed])
    apps = loader.project_state().apps
    with connection.schema_editor() as editor:
        for model in apps.get_models():
            if model._meta.app_label not in replayed and model._meta.can_migrate(connection):
                editor.create_model(model)
        for key, migration in sorted(graph.nodes.items()):
            if migration.app_label not in replayed:
                for app, name in [*migration.replaces, key]:
                    executor.recorder.record_applied(app, name)
    return InitialSchema([migration for migration, _ in plan], apps)


def _apps_to_replay(loader: MigrationLoader) -> set[str]:
    """Return the labels of the apps whose migrations must run one by one.

    These are third-party apps, apps whose migrations run code or SQL that is not `elidable`, and all apps that they
    depend on.
    """
    graph, own = loader.graph, project_labels()
    labels = {app for (app, _), node in graph.nodes.items() if app not in own or not _changes_schema_only(node)}
    while True:
        needed = {app for leaf in graph.leaf_nodes() if leaf[0] in labels for app, _ in graph.forwards_plan(leaf)}
        if needed <= labels:
            return labels
        labels |= needed


def _changes_schema_only(migration: migrations.Migration) -> bool:
    return all(isinstance(operation, _SCHEMA_OPERATIONS) or operation.elidable for operation in migration.operations)
