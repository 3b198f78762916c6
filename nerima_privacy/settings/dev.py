"""For bin/serve and bin/manage on one's own machine: DEBUG off, secret and data in var/."""

from nerima_privacy.settings import env, key_files
from nerima_privacy.settings.base import *  # noqa: F403
from nerima_privacy.settings.base import DATABASE_URL, DATABASES, MAIL_SERVER, VAR_DIR

DEBUG = env.flag("DEBUG", False)
ALLOWED_HOSTS = env.words("ALLOWED_HOSTS", "127.0.0.1,localhost,[::1]")

KEY_FILES = key_files.paths(VAR_DIR)
_keys, MISSING_KEYS = key_files.read(VAR_DIR, DATABASES["default"], DATABASE_URL)
SECRET_KEY = _keys["SECRET_KEY"]
CASE_KEYS = _keys["CASE_KEYS"].split()  # without it what is encrypted in the database cannot be read again
HISTORY_KEY = _keys["HISTORY_KEY"].strip()  # signs the trail

if not MAIL_SERVER["host"]:
    # Nothing leaves this machine; what would have been sent can be read here.
    MAILERS = {
        "default": {
            "BACKEND": "django.core.mail.backends.filebased.EmailBackend",
            "OPTIONS": {"file_path": VAR_DIR / "mail"},
        }
    }
SITE_ADDRESS = env.text("SITE_ADDRESS", f"http://127.0.0.1:{env.text('PORT', '8000')}")
