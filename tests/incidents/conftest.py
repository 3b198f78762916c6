"""What tests of the imported table share."""

import io
import json

import pytest
from django.core.management import call_command

from nerima_core.common.tables.writer import csv_bytes
from tests.incidents.tables import HEADER


@pytest.fixture
def run(tmp_path):
    """Imports a text or rows: what the command prints, and its exit code."""

    def make(table, *arguments, name="表6.csv", encoding="utf-8"):
        content = table.encode(encoding) if isinstance(table, str) else csv_bytes(HEADER, table, encoding).content
        (tmp_path / name).write_bytes(content)
        out = io.StringIO()
        try:
            call_command("import_register", "incidents", str(tmp_path / name), *arguments, stdout=out)
        except SystemExit as end:
            return json.loads(out.getvalue()), end.code
        return json.loads(out.getvalue()), 0

    return make
