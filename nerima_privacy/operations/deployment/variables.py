"""The file of a server's environment variables: a new one with new keys, and the reading of one."""

import secrets
import shlex
from pathlib import Path

from cryptography.fernet import Fernet

from nerima_core.history import signing

USER = "nerima-privacy"
DATABASES = {
    "postgresql": "postgresql://{user}@/{name}?host=/var/run/postgresql",
    "sqlite": "",
    "container": "postgresql://ward@/ward?host=/var/run/postgresql",
}


def service_user(ward: str = "") -> str:
    """Who runs the only ward of a machine, or one of several; the folders have the same name."""
    return f"{USER}-{ward}" if ward else USER


def path_of(ward: str = "") -> Path:
    """Where the units read the variables."""
    return Path(f"/etc/{USER}/{ward}.env" if ward else f"/etc/{USER}.env")


def new_text(host: str, *, backup_key: str, database: str, ward: str = "") -> str:
    """No value has a space or a quote, so that systemd, a shell, Docker and Compose all read the same."""
    values = {
        "SECRET_KEY": secrets.token_hex(32),
        "CASE_KEYS": Fernet.generate_key().decode(),
        "HISTORY_KEY": signing.new_key(),
        "ALLOWED_HOSTS": host,
        "SITE_ADDRESS": f"https://{host}",
        "VAR_DIR": f"/var/lib/{service_user(ward)}",
        "DATABASE_URL": DATABASES[database].format(user=service_user(ward), name=ward or "ward"),
        "PROXY_SSL_HEADER": "X-Forwarded-Proto",
        "PROXIES": "1",
        "BACKUP_KEY": backup_key,
    }
    lines = [f"{name}={value}\n" for name, value in values.items() if value]
    return "".join(
        ["# 最初の3つの鍵はバックアップに含まれません。このファイルの控えを別に保管してください。\n", *lines]
    )


def read(path: Path) -> dict[str, str]:
    """As systemd reads an EnvironmentFile. Raises OSError, and ValueError for a quote that is not closed."""
    values = {}
    for line in map(str.strip, path.read_text(encoding="utf-8").splitlines()):
        name, is_set, value = map(str.strip, line.partition("="))
        if is_set and not name.startswith(("#", ";")):
            values[name] = "".join(shlex.split(value)) if value.startswith(("'", '"')) else value
    return values
