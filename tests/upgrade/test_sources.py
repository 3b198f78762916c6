"""Released migrations are as they were (RELEASE-migrations.json)."""

import json
from pathlib import Path

from tests.upgrade import sources


def test_no_released_migration_has_changed_or_vanished():
    records = [json.loads(path.read_text()) for path in Path(__file__).parent.glob("*-migrations.json")]
    now = sources.migrations()
    assert records
    assert [name for record in records for name in record if now.get(name) != record[name]] == []
