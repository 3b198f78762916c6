"""For bin/serve and bin/manage on one's own machine: DEBUG off, secret and data in var/."""

import secrets

from cryptography.fernet import Fernet
from django.core.exceptions import ImproperlyConfigured

from history.signing import new_key
from nerima_privacy.settings import env
from nerima_privacy.settings.base import *  # noqa: F403
from nerima_privacy.settings.base import EMAIL_HOST, VAR_DIR

DEBUG = env.flag("DEBUG", False)
ALLOWED_HOSTS = env.words("ALLOWED_HOSTS", "127.0.0.1,localhost,[::1]")

_secret_file = VAR_DIR / "secret-key"
if not _secret_file.exists():
    try:
        VAR_DIR.mkdir(mode=0o700, parents=True, exist_ok=True)
        _secret_file.write_text(secrets.token_urlsafe(50))
    except OSError as error:
        raise ImproperlyConfigured(
            f"データの保存先 {VAR_DIR} に書き込めません（{error.strerror}）。"
            "書き込めるフォルダーを VAR_DIR に指定してください。"
        ) from error
    _secret_file.chmod(0o600)
SECRET_KEY = _secret_file.read_text()

_case_key_file = VAR_DIR / "case-key"  # without it what is encrypted in the database cannot be read again
if not _case_key_file.exists():
    _case_key_file.write_bytes(Fernet.generate_key())
    _case_key_file.chmod(0o600)
CASE_KEYS = _case_key_file.read_text().split()

_history_key_file = VAR_DIR / "history-key"  # signs the trail
if not _history_key_file.exists():
    _history_key_file.write_text(new_key())
    _history_key_file.chmod(0o600)
HISTORY_KEY = _history_key_file.read_text()

if not EMAIL_HOST:
    # Nothing leaves this machine; what would have been sent can be read here.
    EMAIL_BACKEND = "django.core.mail.backends.filebased.EmailBackend"
    EMAIL_FILE_PATH = VAR_DIR / "mail"
SITE_ADDRESS = env.text("SITE_ADDRESS", f"http://127.0.0.1:{env.text('PORT', '8000')}")
