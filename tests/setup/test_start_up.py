"""What a start does not load."""

import subprocess
import sys

from django.conf import settings

LARGE_LIBRARIES = {
    "PIL",
    "boto3",
    "docx",
    "fontTools",
    "icalendar",
    "markdown",
    "openpyxl",
    "pdfminer",
    "pikepdf",
    "weasyprint",
}
PROGRAM = "import sys; from nerima_privacy.cli import main; main(sys.argv[1:]); print(*sys.modules)"


def modules_after(*command):
    call = [sys.executable, "-c", PROGRAM, "manage", *command]
    return set(subprocess.run(call, cwd=settings.BASE_DIR, capture_output=True, text=True, check=True).stdout.split())


def test_all_views_and_system_checks_load_no_large_library():
    modules = modules_after("check")
    assert "nerima_privacy.urls" in modules
    assert modules & LARGE_LIBRARIES == set()


def test_a_command_does_not_load_the_views():
    assert "nerima_privacy.urls" not in modules_after("leak_report", "--known-on", "2024-04-04")
