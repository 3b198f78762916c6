"""Reads adoptions (履歴の追認): links of the audit chain that vouch for earlier links signed with a wrong key.

An adoption is signed with the ward's key and has no history row. It lists the digests of the adopted links, which stay
unchanged.
"""

import json
from typing import Any

from nerima_core.history import signing
from nerima_core.history.links import Link

TABLE = "history_adoption"


def digests() -> set[str]:
    """Return the digests of the audit trail entries that were signed with a wrong key and later accepted as genuine."""
    return {digest for values in _adoptions() for digest in values["digests"]}


def key_names() -> set[str]:
    """Return the names of the wrong keys that signed audit trail entries which were later accepted as genuine."""
    return {values["key"] for values in _adoptions()}


def _adoptions() -> list[dict[str, Any]]:
    """Return the values of each audit trail entry that accepts wrongly signed entries as genuine.

    Such an entry counts only if it is itself intact and signed with one of the municipality's keys.
    """
    return [
        json.loads(link.content)["values"]
        for link in Link.objects.filter(table=TABLE)
        if link.digest == signing.digest_of(link.previous, link.content)
        and signing.is_signed(link.digest, link.signature, link.key)
    ]
