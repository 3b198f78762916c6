"""Finds the PostgreSQL client programs that match the server's major version.

The version matters. A newer pg_dump succeeds, but the server's own pg_restore cannot read its file, and a newer
pg_restore sends commands that the server does not know.
"""

import re
import shutil
import subprocess
from pathlib import Path

from django.db import connection

from nerima_privacy.operations.backups.errors import OtherClient

VERSIONS = Path("/usr/lib/postgresql")  # on Debian, has a subfolder for each major version


def server_version() -> int:
    """Return the major version of the PostgreSQL server in use."""
    return int(connection.pg_version) // 10_000  # type: ignore[attr-defined]


def installed(name: str) -> dict[int, str]:
    """Return a dict from major version to the path of the installed PostgreSQL program `name`.

    Debian's versioned programs take precedence over the wrapper on PATH, which picks a version on each call.
    """
    found: dict[int, str] = {}
    for path in filter(None, [*map(str, VERSIONS.glob(f"*/bin/{name}")), shutil.which(name)]):
        said = subprocess.run([path, "--version"], capture_output=True, text=True, check=False).stdout  # noqa: S603
        if version := re.search(r"\(PostgreSQL\) (\d+)", said):
            found.setdefault(int(version[1]), path)
    return found


def matching_server_version(name: str) -> str:
    """Return the path of the PostgreSQL program `name` that matches the server's major version.

    Raises OtherClient if that version is not installed.
    """
    found, version = installed(name), server_version()
    if version not in found:
        raise OtherClient(name, version, sorted(found))
    return found[version]


def for_restore(dump: Path) -> str:
    """Return the path of a pg_restore that can read `dump`, preferring the server's version, then the nearest newer
    one.

    Earlier releases dumped with any version. If none can read the file, return the server's version, or raise
    OtherClient if that is not installed.
    """
    found, own = installed("pg_restore"), server_version()
    for version in sorted(found, key=lambda version: (version < own, abs(version - own))):
        if not subprocess.run([found[version], "--list", dump], capture_output=True, check=False).returncode:  # noqa: S603
            return found[version]
    return matching_server_version("pg_restore")  # running it will report what is wrong with the file
