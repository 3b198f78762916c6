"""履歴と新しい版: fields that a later version adds, renames or drops break no link that stood before."""

from contextlib import contextmanager
from datetime import date

import pytest
from django.db import connection, migrations, models
from django.db.migrations.state import ModelState, ProjectState

from incidents.models import LeakPolicy
from nerima_core.history import chain, triggers, verification
from nerima_core.history.verification import verify
from nerima_core.history.write_context import SYSTEM

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.both_engines]
APP, LIVE, TRAIL = "incidents", "leakpolicy", "historicalleakpolicy"
OPERATIONS = [
    operation
    for name in (LIVE, TRAIL)
    for operation in (
        migrations.AddField(name, "remark", models.CharField(max_length=20, default="新しい欄")),
        migrations.RenameField(name, "basis", "grounds"),
        migrations.RemoveField(name, "names_ordinance_care"),
    )
]


@contextmanager
def upgraded():
    """The tables of 漏えい等報告の方針 as a later version has them, and its two models."""
    states = [ProjectState()]
    for model in (LeakPolicy, LeakPolicy.history.model):
        states[0].add_model(ModelState.from_model(model))
    there = triggers.drop(connection)
    for operation in OPERATIONS:
        states.append(states[-1].clone())
        operation.state_forwards(APP, states[-1])
        with connection.schema_editor() as editor:
            operation.database_forwards(APP, editor, *states[-2:])
    triggers.install(connection, there)
    try:
        yield tuple(states[-1].apps.get_model(APP, name) for name in (LIVE, TRAIL))
    finally:
        triggers.drop(connection)
        for at in reversed(range(len(OPERATIONS))):
            with connection.schema_editor() as editor:
                OPERATIONS[at].database_backwards(APP, editor, states[at + 1], states[at])
        triggers.install(connection, there)


def test_rows_written_before_an_upgrade_are_verified_after_it(monkeypatch):
    for year in (2023, 2024):
        policy = LeakPolicy(valid_from=date(year, 4, 1), basis="規則第43条")
        policy.save_as(SYSTEM, action="edit_reference")
    policy.basis = "規則第43条各号"
    policy.save_as(SYSTEM, action="edit_reference")
    with upgraded() as (live, trail):
        trail.instance_type, trail.tracked_fields = live, live._meta.concrete_fields
        later = chain.tables() | {trail._meta.db_table: trail}
        monkeypatch.setattr(verification, "tables", lambda: later)
        assert list(verify()) == []
        with connection.cursor() as cursor:
            cursor.execute("UPDATE incidents_leakpolicy SET grounds = '別の根拠' WHERE id = %s", [policy.pk])
        assert [(fault.row, fault.what) for fault in verify()] == [(policy.pk, verification.DIFFERS)]
