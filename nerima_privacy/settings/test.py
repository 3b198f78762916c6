"""For the test suite: the real parts, cheaper password hashing, a database of its own."""

import os
from datetime import UTC, datetime, timedelta

from django.utils import timezone

from nerima_privacy.settings import databases
from nerima_privacy.settings.base import *  # noqa: F403
from nerima_privacy.settings.base import (
    BASE_DIR,
    DATABASE_URL,
    INSTALLED_APPS,
    OIDC_APP,
    OIDC_SERVER,
    SQLITE_FILE,
    VAR_DIR,
)

DEBUG = False
if not OIDC_SERVER:  # tests name their directory later
    INSTALLED_APPS = [*INSTALLED_APPS, OIDC_APP]
SECRET_KEY = "for tests only, never served"
CASE_KEYS = ["dGVzdHMgb25seSwgbmV2ZXIgc2VydmVkLCAzMiBieXQ="]  # 「tests only, never served, 32 byt」
ALLOWED_HOSTS = ["127.0.0.1", "localhost", "testserver"]
PASSWORD_HASHERS = ["django.contrib.auth.hashers.MD5PasswordHasher"]
# Tests sign in by hundreds a minute and without a request; those of the limits themselves switch them on.
AXES_ENABLED = False
REQUESTS_A_MINUTE = {}
REQUEST_WORK_SECONDS = 50  # a busy machine must not turn a check into a job
DATABASES = {
    "default": databases.postgresql(DATABASE_URL, pool=False)
    if DATABASE_URL
    else databases.sqlite(SQLITE_FILE or VAR_DIR / "test.sqlite3")
}
HISTORY_KEY = "dGVzdHMgb25seSwgbmV2ZXIgc2VydmVkLCAzMiBieXQ="
# What a test database begins as a copy of: tests/migrated.py names it to the processes that it starts.
DATABASES["default"]["TEST"] = {"TEMPLATE": os.environ.get("TEST_TEMPLATE")}
# Tests look at pages as they stand in the source tree, without a collected copy.
WHITENOISE_USE_FINDERS = True
WHITENOISE_AUTOREFRESH = True
STATIC_ROOT = BASE_DIR / "static"
STATICFILES_DIRS = []

# tests/clock.py chooses the tests' day. Here, because the processes that a test starts need the same day.
if _behind := timedelta(hours=float(os.environ.get("TEST_HOURS_BEHIND", 0))):

    def _now() -> datetime:
        return datetime.now(UTC) - _behind

    timezone.now = _now
