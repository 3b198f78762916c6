"""Released modules still import (RELEASE-modules.json), and released migrations are as they were."""

import json
import os
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path

import pytest
from django.conf import settings

from tests.upgrade import sources

HERE = Path(__file__).parent
# Programs that run when imported; tests/setup/test_serve.py and tests/audits/test_evidence.py run them.
PROGRAMS = {"nerima_privacy.wsgi", "audits.trail.verify"}
IMPORT_EACH = """
import importlib, sys, warnings
import django
django.setup()
warnings.simplefilter("ignore", DeprecationWarning)  # a released path may warn that it has moved
for name in sys.stdin.read().split():
    try:
        importlib.import_module(name)
    except (Exception, SystemExit) as error:
        print(name, repr(error))
"""


def released(kind):
    records = [json.loads(path.read_text()) for path in HERE.glob(f"*-{kind}.json")]
    assert records
    return records


def test_every_released_module_can_be_imported(tmp_path):
    """In a process of its own: the settings modules write keys and register checks, and a module warns only once."""
    names = {name for record in released("modules") for name in record}
    assert [name for name in PROGRAMS if not find_spec(name)] == []
    done = subprocess.run(
        [sys.executable, "-c", IMPORT_EACH],
        input="\n".join(sorted(names - PROGRAMS)),
        cwd=settings.BASE_DIR,
        env=os.environ | {"VAR_DIR": str(tmp_path), "DJANGO_SETTINGS_MODULE": "nerima_privacy.settings.test"},
        capture_output=True,
        text=True,
        check=False,
    )
    assert (done.returncode, done.stdout.splitlines()) == (0, []), done.stderr


@pytest.mark.quick
def test_no_released_migration_has_changed_or_vanished():
    now = sources.migrations()
    assert [name for record in released("migrations") for name in record if now.get(name) != record[name]] == []
