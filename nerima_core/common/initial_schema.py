"""Creates the tables of an empty database in one pass.

Django renders every related model again for each migration operation, which takes most of the time of a first start.
An empty database needs only the final state of an app whose migrations do nothing but change its schema. A data
migration that has nothing to do on empty tables keeps its app on this path with `elidable=True`, as for squashing.
"""

from django.db import migrations
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.migrations.executor import MigrationExecutor
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.operations.fields import FieldOperation
from django.db.migrations.operations.models import IndexOperation, ModelOperation

from nerima_core.common.migrating import CreateModels, Relabel
from nerima_core.common.schema_version import project_labels

_SCHEMA_OPERATIONS = (CreateModels, Relabel, ModelOperation, FieldOperation, IndexOperation)


def create_initial_schema(connection: BaseDatabaseWrapper) -> int:
    """Apply all migrations to a database that has none, and return their number; 0 for any other database."""
    executor = MigrationExecutor(connection)
    loader = executor.loader
    if loader.applied_migrations:
        return 0
    graph = loader.graph
    replayed = _apps_to_replay(loader)
    executor.migrate([leaf for leaf in graph.leaf_nodes() if leaf[0] in replayed])
    models = loader.project_state().apps.get_models()
    with connection.schema_editor() as editor:
        for model in models:
            if model._meta.app_label not in replayed and model._meta.can_migrate(connection):
                editor.create_model(model)
        for key, migration in sorted(graph.nodes.items()):
            if migration.app_label not in replayed:
                for app, name in [*migration.replaces, key]:
                    executor.recorder.record_applied(app, name)
    return len(graph.nodes)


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
