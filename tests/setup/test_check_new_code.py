"""bin/check-new-code, in a small project of its own."""

import shutil
import subprocess
import sys

import pytest
from django.conf import settings

FROZEN_FILES = {"unchecked.txt": 1404, "any-allowed.txt": 239}  # of releases b92490c0 and 760bd990
WITH_ANY = "from typing import Any\n\n\ndef name_of(row: Any) -> str:\n    return str(row)\n"
UNTYPED = "def double(number):\n    return 2 * number\n"


@pytest.fixture
def check(tmp_path):
    """Runs a check on `files`, of which those named old… and typed… are on the two lists."""
    (tmp_path / "bin").mkdir()
    script = shutil.copy(settings.BASE_DIR / "bin/check-new-code", tmp_path / "bin")
    (tmp_path / "pyproject.toml").write_text(
        "[tool.ruff]\nline-length = 120\n[tool.mypy]\ndisallow_untyped_defs = true\n"
    )

    def run(kind, files, also_listed=()):
        for name, text in files.items():
            (tmp_path / name).write_text(text)
        listed = [*(name for name in files if name.startswith("old")), *also_listed]
        (tmp_path / "bin/unchecked.txt").write_text("\n".join(listed))
        (tmp_path / "bin/any-allowed.txt").write_text("\n".join(name for name in files if name.startswith("typed")))
        done = subprocess.run([sys.executable, script, kind], capture_output=True, text=True, check=False)
        return done.returncode, done.stdout + done.stderr

    return run


def test_new_source_needs_type_annotations_and_listed_source_does_not(check):
    status, output = check("types", {"old.py": UNTYPED, "new.py": UNTYPED})
    assert (status, "new.py:1" in output, "old.py" in output) == (1, True, False)


def test_new_source_has_no_any_in_a_signature_and_listed_source_may(check):
    status, output = check("types", {"old.py": WITH_ANY, "typed.py": WITH_ANY, "new.py": WITH_ANY})
    assert (status, "new.py:4" in output, "old.py" in output, "typed.py" in output) == (1, True, False, False)


@pytest.mark.parametrize(
    ("text", "status"),
    [("<ul>\n  <li>見本</li>\n</ul>\n", 0), ("<ul>\n<li>見本</li>\n</ul>\n", 1), (f"<p>{'x' * 120}</p>\n", 1)],
    ids=["right", "not indented", "long"],
)
def test_a_new_template_is_indented_and_has_short_lines(check, text, status):
    assert check("templates", {"old.html": "<ul>\n<li>" + "x" * 200, "new.html": text})[0] == status


def test_a_listed_file_that_is_gone_is_named(check):
    status, output = check("templates", {}, also_listed=["moved.html"])
    assert (status, "moved.html" in output) == (1, True)


@pytest.mark.parametrize("name", FROZEN_FILES)
def test_the_list_does_not_grow(name):
    lines = (settings.BASE_DIR / "bin" / name).read_text().splitlines()
    assert len([line for line in lines if not line.startswith("#")]) <= FROZEN_FILES[name]
