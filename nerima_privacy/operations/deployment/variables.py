"""Generates a server's environment file with new keys, and reads an existing one."""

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
    """Return the name of the system user that runs `ward`, or the machine's only ward.

    Its folders have the same name.
    """
    return f"{USER}-{ward}" if ward else USER


def path_of(ward: str = "") -> Path:
    """Return the path of the environment file that the ward's systemd units read."""
    return Path(f"/etc/{USER}/{ward}.env" if ward else f"/etc/{USER}.env")


def new_text(host: str, *, backup_key: str, database: str, ward: str = "") -> str:
    """Return the text of a new environment file, with newly generated keys.

    No value contains a space or a quote, so that systemd, a shell, Docker and Compose all read it the same way.
    """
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
    """Parse an environment file into a dict, as systemd reads an EnvironmentFile.

    Raises OSError, or ValueError for an unclosed quote.
    """
    values = {}
    for line in map(str.strip, path.read_text(encoding="utf-8").splitlines()):
        name, is_set, value = map(str.strip, line.partition("="))
        if is_set and not name.startswith(("#", ";")):
            values[name] = "".join(shlex.split(value)) if value.startswith(("'", '"')) else value
    return values
