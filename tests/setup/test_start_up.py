"""What a start does not load."""

import os
import runpy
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
def loaded(tmp_path_factory):
    """The modules of one process after a command, and after the system checks that follow it."""
    call = [sys.executable, "-c", PROGRAM]
    own = {"DJANGO_SETTINGS_MODULE": "nerima_privacy.settings.dev", "VAR_DIR": str(tmp_path_factory.mktemp("var"))}
    said = subprocess.check_output(call, cwd=settings.BASE_DIR, env=os.environ | own, text=True)
    return [set(line.split()) for line in said.splitlines() if line.startswith("loaded:")]


def test_all_views_and_system_checks_load_no_large_library(loaded):
    _, modules = loaded
    assert "nerima_privacy.urls" in modules
    assert modules & LARGE_LIBRARIES == set()


def test_a_command_does_not_load_the_views(loaded):
    modules, _ = loaded
    assert "nerima_privacy.urls" not in modules


def test_a_command_loads_neither_the_demo_nor_the_client_of_a_directory_that_is_not_configured(loaded):
    modules, _ = loaded
    assert modules.isdisjoint({"registry.records.demo.demo", "councils.demo", "disclosures.demo", "incidents.demo"})
    assert "requests" not in modules


def test_a_configured_directory_has_its_provider(monkeypatch):
    monkeypatch.setenv("OIDC_SERVER", "https://directory.example.jp")
    installed = runpy.run_path(settings.BASE_DIR / "nerima_privacy/settings/base.py")["INSTALLED_APPS"]
    assert "allauth.socialaccount.providers.openid_connect" in installed
