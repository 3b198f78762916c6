"""Adopted links (履歴の追認): links that a wrong key signed, vouched for by a later link under the ward's key.

An adoption is a link without a history row. It names the digests of the links that it adopts, which stay as they are.
"""

import json
from typing import Any

from nerima_core.history import signing
from nerima_core.history.links import Link

TABLE = "history_adoption"


def digests() -> set[str]:
    """The digests of all adopted links."""
    return {digest for values in _adoptions() for digest in values["digests"]}


def key_names() -> set[str]:
    """The names of the keys that signed them."""
    return {values["key"] for values in _adoptions()}


def _adoptions() -> list[dict[str, Any]]:
    """Only those count that one of the ward's keys has signed."""
    return [
        json.loads(link.content)["values"]
        for link in Link.objects.filter(table=TABLE)
        if link.digest == signing.digest_of(link.previous, link.content)
        and signing.is_signed(link.digest, link.signature, link.key)
    ]
