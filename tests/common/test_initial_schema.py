"""Which apps an empty database gets in one pass. That the tables are the same shows tests/upgrade/test_upgrade.py."""

import sqlite3
from contextlib import closing, contextmanager

import psycopg
import pytest
from django.apps import apps
from django.conf import settings
from django.core.management import call_command
from django.core.management.commands import migrate as django_migrate
from django.db import connection, migrations
from django.db.migrations.loader import MigrationLoader
from django.dispatch import Signal

from nerima_core.common import initial_schema
from nerima_core.common.management.commands import migrate
from nerima_core.history import chain, triggers
from tests import migrated
from tests.elsewhere import another_machine

LONGEST_NAME = 63  # PostgreSQL cuts off the rest


def replayed_with(operation):
    loader = MigrationLoader(None)
    loader.graph.nodes["registry", "0001_initial"].operations.append(operation)
    return initial_schema._apps_to_replay(loader)


@pytest.mark.quick
def test_an_app_whose_migration_runs_code_is_replayed_with_the_apps_that_it_depends_on():
    replayed = replayed_with(migrations.RunSQL("SELECT 1"))
    assert {"registry", "files", "search", "auth"} <= replayed
    assert "councils" not in replayed


@pytest.mark.quick
def test_an_elidable_data_migration_is_not_replayed():
    assert "registry" not in replayed_with(migrations.RunSQL("SELECT 1", elidable=True))


@pytest.mark.django_db
def test_a_database_with_migrations_is_left_to_django():
    assert initial_schema.create_initial_schema(connection) is None


@contextmanager
def new_database(folder):
    """Connect to an untouched copy of what `migrate` made of an empty database."""
    if not settings.DATABASE_URL:
        migrated.begin(folder / "new.sqlite3")
        with closing(sqlite3.connect(folder / "new.sqlite3")) as database:
            yield database
        return
    with (
        another_machine(folder / "var", template=migrated.template()) as place,
        psycopg.connect(place["DATABASE_URL"], autocommit=True) as database,
    ):
        yield database


@pytest.mark.django_db
@pytest.mark.both_engines
def test_a_new_database_refuses_an_update_of_history_and_has_what_djangos_receivers_add(tmp_path):
    with new_database(tmp_path) as database:
        database.execute("INSERT INTO history_link VALUES (1, 't', 1, '', '', '', '', '')")
        with pytest.raises((sqlite3.IntegrityError, psycopg.errors.RaiseException), match=triggers.ERROR_MESSAGE):
            database.execute("UPDATE history_link SET content = 'x'")
        names = "SELECT tgname FROM pg_trigger" if settings.DATABASE_URL else "SELECT name FROM sqlite_master"
        found = {name[:LONGEST_NAME] for (name,) in database.execute(names)}
        assert {f"{table}_no_update"[:LONGEST_NAME] for table in chain.tables()} <= found
        with_permissions = database.execute(
            "SELECT app_label, model FROM django_content_type WHERE id IN (SELECT content_type_id FROM auth_permission)"
        )
        assert {("auth", "group"), ("history", "link"), ("councils", "meeting")} <= set(with_permissions)


@pytest.mark.django_db
def test_after_the_one_pass_each_app_gets_post_migrate_and_nothing_is_replayed(monkeypatch):
    def receiver(app_config, **arguments):
        received[app_config.label] = arguments.keys()

    received, signal = {}, Signal()
    signal.connect(receiver)
    monkeypatch.setattr(migrate, "post_migrate", signal)
    monkeypatch.setattr(migrate, "create_initial_schema", lambda database: initial_schema.InitialSchema([], apps))
    monkeypatch.setattr(django_migrate.Command, "handle", lambda *_, **__: pytest.fail("replayed"))
    call_command("migrate", verbosity=0)
    assert list(received) == [config.label for config in apps.get_app_configs() if config.models_module]
    assert received["history"] >= {"sender", "verbosity", "interactive", "stdout", "using", "plan", "apps"}
