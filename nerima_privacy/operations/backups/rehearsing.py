"""控えの試し戻し: the file is restored and proved in a place that is thrown away, by the command for a real restore."""

import sys
from pathlib import Path

from django.conf import settings
from django.db import connection

from nerima_core.history import signing
from nerima_privacy.operations.backups import clients, databases
from nerima_privacy.operations.backups.errors import ToolFailed


class Rehearsal:
    """試し戻し in the folder `scratch`, with a key of age that goes with the folder. Raises ToolFailed."""

    def __init__(self, scratch: Path) -> None:
        self._scratch = scratch
        self._identity = scratch / "identity"
        databases.run(["age-keygen", "--output", str(self._identity)])
        self.recipient = databases.run(["age-keygen", "-y", str(self._identity)]).strip()

    def faults(self, backup: Path) -> str:
        """What a restore of `backup`, which was encrypted for `recipient` too, finds wrong; "" when nothing."""
        place = self._scratch / "ward"
        place.mkdir()
        server = [settings.BASE_DIR / "bin/with-postgresql"] if connection.vendor == "postgresql" else []
        restore = [sys.executable, settings.BASE_DIR / "manage.py", "restore", backup, "--identity", self._identity]
        try:
            databases.run(
                [str(word) for word in (*server, *restore)],
                VAR_DIR=str(place),
                TMPDIR=str(self._scratch),
                POSTGRESQL_VERSION=str(clients.server_version()) if server else "",
                DATABASE_URL="",
                FILES_BUCKET="",
                HISTORY_PUBLIC_KEYS=",".join([signing.public_key(), *settings.HISTORY_PUBLIC_KEYS]),
            )
        except ToolFailed as failure:
            return failure.said.splitlines()[-1]  # the sum; before it stands a line for each row
        return ""
