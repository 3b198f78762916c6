"""The wards of `bench --years` share nothing with the installation that runs it."""

import pytest
from django.conf import settings

from nerima_privacy.bench.data_growth.installations import BenchInstallation

pytestmark = pytest.mark.slow


def places():
    return settings.VAR_DIR, settings.DATABASES["default"]["NAME"], settings.MAIL_SERVER["host"]


def test_its_process_has_its_own_folder_and_database_and_no_mail_server(settings, monkeypatch, tmp_path):
    monkeypatch.setenv("EMAIL_HOST", "mail.invalid")
    settings.DATABASE_URL = f"postgresql://ward@/real?host={tmp_path}"
    for database, name in (("", tmp_path / "ward.sqlite3"), ("bench_1", "bench_1")):
        installation = BenchInstallation(tmp_path, database)
        try:
            assert installation.call(places) == (tmp_path, name, "")
        finally:
            installation.stop()
