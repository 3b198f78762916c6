"""What a start does not load."""

import subprocess
import sys

import pytest
from django.conf import settings

LARGE_LIBRARIES = {
    "PIL",
    "boto3",
    "docx",
    "fontTools",
    "icalendar",
    "markdown",
    "bs4",
    "openpyxl",
    "pdfminer",
    "pikepdf",
    "weasyprint",
}
PROGRAM = """
import sys
from nerima_privacy.cli import main
for command in (["leak_report", "--known-on", "2024-04-04"], ["check"]):
    main(["manage", *command])
    print("loaded:", *sys.modules)
"""


@pytest.fixture(scope="module")
def loaded():
    """The modules of one process after a command, and after the system checks that follow it."""
    call = [sys.executable, "-c", PROGRAM]
    said = subprocess.run(call, cwd=settings.BASE_DIR, capture_output=True, text=True, check=True).stdout
    return [set(line.split()) for line in said.splitlines() if line.startswith("loaded:")]


def test_all_views_and_system_checks_load_no_large_library(loaded):
    _, modules = loaded
    assert "nerima_privacy.urls" in modules
    assert modules & LARGE_LIBRARIES == set()


def test_a_command_does_not_load_the_views(loaded):
    modules, _ = loaded
    assert "nerima_privacy.urls" not in modules
