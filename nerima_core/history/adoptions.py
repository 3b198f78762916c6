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
    """Return the digests of the audit chain's adopted links: those signed with a wrong key and vouched for later."""
    return {digest for values in _adoptions() for digest in values["digests"]}


def key_names() -> set[str]:
    """Return the names of the wrong keys that signed the audit chain's adopted links."""
    return {values["key"] for values in _adoptions()}


def _adoptions() -> list[dict[str, Any]]:
    """Return the stored values of every adoption link that is intact and signed with one of the ward's keys."""
    return [
        json.loads(link.content)["values"]
        for link in Link.objects.filter(table=TABLE)
        if link.digest == signing.digest_of(link.previous, link.content)
        and signing.is_signed(link.digest, link.signature, link.key)
    ]
