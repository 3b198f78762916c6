"""The system check of the signing and encryption keys, run by `migrate` and `check --database default`."""

from collections.abc import Sequence
from typing import Any

from django.core.checks import CheckMessage, Tags, Warning, register

from nerima_core.history import keys


@register(Tags.database)
def check_keys(databases: Sequence[str] | None = None, **kwargs: Any) -> list[CheckMessage]:
    """Return warnings if some audit trail signatures or case keys were made with keys that are not configured.

    There are none if the configured keys do not match the database at all. They are never errors: `migrate` signs
    nothing, and a restore is rehearsed without the ward's keys.
    """
    return [Warning(line, id="history.W001") for line in keys.warnings()] if databases else []
