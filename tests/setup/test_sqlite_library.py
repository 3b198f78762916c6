"""The SQLite that the application uses has no WAL-reset bug, and is the only one in its process."""

import os
import platform
import sqlite3
import subprocess
import sys

import pytest
from django.conf import settings
from django.db import connection

pytestmark = [
    pytest.mark.only_on("sqlite"),
    pytest.mark.skipif(platform.machine() != "x86_64", reason="pysqlite3 has no wheel for this processor"),
]

LOADS_EVERYTHING = """
import sys, django
django.setup()
import nerima_privacy.urls, nerima_privacy.operations.backups.databases
from django.db import connection
print(connection.cursor().execute("SELECT sqlite_version()").fetchone()[0], "_sqlite3" in sys.modules)
"""


def test_a_process_of_the_application_loads_one_sqlite_in_which_the_bug_is_mended(tmp_path):
    variables = os.environ | {"DJANGO_SETTINGS_MODULE": "nerima_privacy.settings.dev", "VAR_DIR": str(tmp_path)}
    output = subprocess.check_output(
        [sys.executable, "-c", LOADS_EVERYTHING], env=variables, cwd=settings.BASE_DIR, text=True
    )
    version, has_system_library = output.split()
    assert tuple(map(int, version.split("."))) >= (3, 51, 3)
    assert has_system_library == "False"


def test_the_tests_open_a_database_through_the_same_library():
    assert sqlite3.connect is connection.Database.connect


def test_the_system_checks_of_a_command_open_no_database(tmp_path):
    variables = os.environ | {"DJANGO_SETTINGS_MODULE": "nerima_privacy.settings.dev", "VAR_DIR": str(tmp_path)}
    subprocess.run([sys.executable, "manage.py", "check"], env=variables, cwd=settings.BASE_DIR, check=True)
    assert list(tmp_path.glob("*.sqlite3*")) == []
