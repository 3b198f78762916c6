"""bin/check-new-code, in a small project of its own."""

import shutil
import subprocess
import sys

import pytest
from django.conf import settings

FROZEN_FILES = 1404  # of release b92490c0
UNTYPED = "def double(number):\n    return 2 * number\n"


@pytest.fixture
def check(tmp_path):
    """Runs a check on `files`, of which those named old… are on the list."""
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
        done = subprocess.run([sys.executable, script, kind], capture_output=True, text=True, check=False)
        return done.returncode, done.stdout + done.stderr

    return run


def test_new_source_needs_type_annotations_and_listed_source_does_not(check):
    status, output = check("types", {"old.py": UNTYPED, "new.py": UNTYPED})
    assert (status, "new.py:1" in output, "old.py" in output) == (1, True, False)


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


def test_the_list_does_not_grow():
    lines = (settings.BASE_DIR / "bin/unchecked.txt").read_text().splitlines()
    assert len([line for line in lines if not line.startswith("#")]) <= FROZEN_FILES
