"""PostgreSQL's client programs, by their major version.

A newer pg_dump succeeds, but the server's own pg_restore cannot read its file, and the newer one sends commands that
the server does not know.
"""

import re
import shutil
import subprocess
from pathlib import Path

from django.db import connection

from nerima_privacy.operations.backups.errors import OtherClient

VERSIONS = Path("/usr/lib/postgresql")  # Debian's folder, with one for each major version


def server_version() -> int:
    """The major version of the database in use."""
    return int(connection.pg_version) // 10_000  # type: ignore[attr-defined]


def installed(name: str) -> dict[int, str]:
    """The path of that program for each version. Debian's own come before the wrapper on PATH, which chooses anew."""
    found: dict[int, str] = {}
    for path in filter(None, [*map(str, VERSIONS.glob(f"*/bin/{name}")), shutil.which(name)]):
        said = subprocess.run([path, "--version"], capture_output=True, text=True, check=False).stdout  # noqa: S603
        if version := re.search(r"\(PostgreSQL\) (\d+)", said):
            found.setdefault(int(version[1]), path)
    return found


def of_server(name: str) -> str:
    """The path of that program in the server's version. Raises OtherClient."""
    found, version = installed(name), server_version()
    if version not in found:
        raise OtherClient(name, version, sorted(found))
    return found[version]


def for_restore(dump: Path) -> str:
    """The server's own pg_restore, or else the oldest that reads `dump`: earlier releases dumped with any version.

    Raises OtherClient where there is none at all.
    """
    found, own = installed("pg_restore"), server_version()
    for version in sorted(found, key=lambda version: (version < own, abs(version - own))):
        if not subprocess.run([found[version], "--list", dump], capture_output=True, check=False).returncode:  # noqa: S603
            return found[version]
    return of_server("pg_restore")  # which says what is wrong with the file
