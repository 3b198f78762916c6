"""`Relabel` runs no SQL, so it must hold nothing that the database knows."""

from django.db import migrations
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.state import ProjectState

from nerima_core.common.migrating import Relabel


def column_of(field):
    _, path, args, kwargs = field.deconstruct()
    return path, args, {name: value for name, value in kwargs.items() if name not in field.non_db_attrs}


def is_label_only(app, operation, state):
    if isinstance(operation, migrations.AlterField):
        before = state.models[app, operation.model_name_lower].fields[operation.name]
        return column_of(before) == column_of(operation.field)
    return isinstance(operation, migrations.AlterModelOptions | migrations.AlterConstraint)


def in_order():
    graph = MigrationLoader(None).graph
    return [
        graph.nodes[key]
        for key in dict.fromkeys(key for leaf in graph.leaf_nodes() for key in graph.forwards_plan(leaf))
    ]


def test_what_is_relabelled_changes_no_column():
    state, checked = ProjectState(), []
    for migration in in_order():
        for operation in migration.operations:
            if isinstance(operation, Relabel):
                checked += [(str(one), is_label_only(migration.app_label, one, state)) for one in operation.operations]
            operation.state_forwards(migration.app_label, state)
    assert checked
    assert [name for name, holds in checked if not holds] == []
