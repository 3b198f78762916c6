"""Cache the Japanese texts of the whole audit trail, which an erasure searches for the people of its request.

The trail only grows, so each process reads each link once. Call `read_ahead` before the erasure's transaction, which
then reads only the links added in between.
"""

from dataclasses import dataclass, field
from itertools import filterfalse
from threading import Lock

from disclosures.letters.naming import key_of
from nerima_core.history.links import Link

_LINKS_A_QUERY = 2000


@dataclass
class _Reader:
    """A cache of the audit trail's normalized non-ASCII texts, which is searched when a disclosure request is erased.

    `sequence` and `digest` identify the last audit trail entry that was read.
    """

    sequence: int = 0
    digest: str = ""
    keys: set[str] = field(default_factory=set)

    def catch_up(self) -> None:
        # A digest covers all earlier links, so a mismatch means a different trail (a restore or a rollback): start
        # over.
        if not Link.objects.filter(sequence=self.sequence, digest=self.digest).exists():
            self.sequence = 0
            self.keys = set()
        links = Link.objects.order_by("sequence").values_list("sequence", "digest", "content")
        seen: set[str] = set()
        while batch := list(links.filter(sequence__gt=self.sequence)[:_LINKS_A_QUERY]):
            texts: set[str] = set()
            for _, _, content in batch:
                texts.update(filterfalse(str.isascii, content.split('"')))
            self.keys.update(key_of(text.replace("\\n", "").replace("\\r", "")) for text in texts - seen)
            seen |= texts
            self.sequence, self.digest, _ = batch[-1]


_READER = _Reader()
_LOCK = Lock()


def read_ahead() -> None:
    """Load the audit trail entries that this process has not cached yet. The first call takes seconds."""
    with _LOCK:
        _READER.catch_up()


def keys() -> str:
    """Return every distinct non-ASCII text of the audit trail, normalized, one per line."""
    with _LOCK:
        _READER.catch_up()
        return "\n".join(_READER.keys)
