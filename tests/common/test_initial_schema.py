"""Which apps an empty database gets in one pass. That the tables are the same shows tests/upgrade/test_upgrade.py."""

import pytest
from django.db import connection, migrations
from django.db.migrations.loader import MigrationLoader

from nerima_core.common import initial_schema


def replayed_with(operation):
    loader = MigrationLoader(None)
    loader.graph.nodes["registry", "0001_initial"].operations.append(operation)
    return initial_schema._apps_to_replay(loader)


def test_an_app_whose_migration_runs_code_is_replayed_with_the_apps_that_it_depends_on():
    replayed = replayed_with(migrations.RunSQL("SELECT 1"))
    assert {"registry", "files", "search", "auth"} <= replayed
    assert "councils" not in replayed


def test_an_elidable_data_migration_is_not_replayed():
    assert "registry" not in replayed_with(migrations.RunSQL("SELECT 1", elidable=True))


@pytest.mark.django_db
def test_a_database_with_migrations_is_left_to_django():
    assert initial_schema.create_initial_schema(connection) == 0
