"""Anchors (検証用ハッシュ値): signed records of the audit chain's length and last digest at a moment.

An anchor stored outside the database reveals links that were later cut off the end of the chain.
"""

from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Self

from django.conf import settings
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history import signing
from nerima_core.history.errors import DomainError
from nerima_core.history.links import Link

PRINTED_LENGTH = 32  # hex digits of the digest that are printed: 128 bits, too many to match by brute force
_GROUP = 4


class NotAnAnchor(DomainError):
    """Raised when a text is not a valid anchor of the audit chain: malformed, altered, or signed with an
    unknown key.
    """

    def __init__(self) -> None:
        super().__init__("検証用ハッシュ値として読み取れないか、このシステムの鍵で署名されていません。")


@dataclass(frozen=True)
class Anchor:
    """A checkpoint of the audit chain (検証用ハッシュ値): at time `at` it had `count` links, the last with digest
    `head`.
    """

    count: int
    head: str
    at: str

    @classmethod
    def now(cls, at: datetime) -> Self:
        """Return an anchor for the audit chain's current end, timestamped `at`."""
        last = Link.objects.order_by("-sequence").first()
        return cls(last.sequence if last else 0, last.digest if last else "", at.isoformat(timespec="seconds"))

    @property
    def signed(self) -> str:
        """This checkpoint of the audit trail as five lines ending in a signature, to print, mail or save as a file."""
        text = f"履歴の件数: {self.count}\n末尾: {self.head}\n日時: {self.at}\n"
        return f"{text}鍵: {signing.key_name()}\n署名: {signing.sign(text)}\n"

    @property
    def printed(self) -> str:
        """This checkpoint of the audit trail as one line for a printed footer; "" if the trail is empty.

        `is_in_chain` verifies the count and the digest that it shows.
        """
        groups = [self.head[start : start + _GROUP] for start in range(0, PRINTED_LENGTH, _GROUP)]
        day = format_date(timezone.localdate(datetime.fromisoformat(self.at)))
        return f"{day}の履歴{self.count:,}件　末尾 {' '.join(groups)}" if self.count else ""

    @classmethod
    def read(cls, text: str) -> Self:
        """Parse and verify a checkpoint of the audit trail from the text that `signed` produced. Raises NotAnAnchor."""
        lines = [line.partition(": ") for line in text.strip().splitlines()]
        if [name for name, _, _ in lines] != ["履歴の件数", "末尾", "日時", "鍵", "署名"]:
            raise NotAnAnchor
        count, head, at, key, signature = (value for _, _, value in lines)
        signed = "".join(f"{name}: {value}\n" for name, _, value in lines[:3])
        if not signing.is_signed(signed, signature, key):
            raise NotAnAnchor
        return cls(int(count), head, at)


def is_in_chain(count: int, head: str) -> bool:
    """Return whether the digest of link number `count` in the audit chain begins with `head`.

    `head` is the digits printed on a sheet, with or without spaces. Fewer than `PRINTED_LENGTH` digits give False.
    """
    digits = "".join(head.split()).lower()
    return len(digits) >= PRINTED_LENGTH and Link.objects.filter(sequence=count, digest__startswith=digits).exists()


def keep(anchor: Anchor) -> None:
    """Write the signed anchor to the file `settings.HISTORY_ANCHOR`, out of reach of someone with only
    database access.
    """
    path = Path(settings.HISTORY_ANCHOR)
    path.parent.mkdir(parents=True, exist_ok=True)
    new = path.with_suffix(".new")
    new.write_text(anchor.signed, encoding="utf-8")
    new.replace(path)


def kept() -> Anchor | None:
    """Return the anchor saved in the file `settings.HISTORY_ANCHOR`, or None if there is none. Raises NotAnAnchor."""
    try:
        return Anchor.read(Path(settings.HISTORY_ANCHOR).read_text(encoding="utf-8"))
    except FileNotFoundError:
        return None
    except UnicodeDecodeError:
        raise NotAnAnchor from None
