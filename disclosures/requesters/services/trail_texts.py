"""The Japanese texts of the whole audit trail, in which an erasure looks for the people of its request.

The trail only grows, so a process reads each link once. Call `read_ahead` before the erasure's transaction, which then
reads only the links that were added in between.
"""

from dataclasses import dataclass, field
from itertools import filterfalse
from threading import Lock

from disclosures.letters.naming import key_of
from nerima_core.history.links import Link

_LINKS_A_QUERY = 2000


@dataclass
class _Reader:
    """Holds the keys of the texts up to the link that has `sequence` and `digest`."""

    sequence: int = 0
    digest: str = ""
    keys: set[str] = field(default_factory=set)

    def catch_up(self) -> None:
        # A digest covers every link before it, so another one means another trail: a restored backup, or a rollback.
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
    """Read the links that this process has not read yet, which takes seconds the first time."""
    with _LOCK:
        _READER.catch_up()


def keys() -> str:
    """Return the key of each text, a line each."""
    with _LOCK:
        _READER.catch_up()
        return "\n".join(_READER.keys)
