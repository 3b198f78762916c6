"""履歴の錨: how long the chain was at a time and how it ended, signed; kept elsewhere, it shows a cut end."""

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

PRINTED_LENGTH = 32  # digits of the digest on paper: 128 bits, which nobody hits by trying
_GROUP = 4


class NotAnAnchor(DomainError):
    """錨でないもの: the text is none, was changed, or was signed by nobody whom the ward knows."""

    def __init__(self) -> None:
        super().__init__("検証用ハッシュ値として読み取れないか、このシステムの鍵で署名されていません。")


@dataclass(frozen=True)
class Anchor:
    """履歴の錨: `count` links, the last with the digest `head`."""

    count: int
    head: str
    at: str

    @classmethod
    def now(cls, at: datetime) -> Self:
        """The chain as it stands."""
        last = Link.objects.order_by("-sequence").first()
        return cls(last.sequence if last else 0, last.digest if last else "", at.isoformat(timespec="seconds"))

    @property
    def signed(self) -> str:
        """A few short lines, to be printed, mailed or kept as a file."""
        text = f"履歴の件数: {self.count}\n末尾: {self.head}\n日時: {self.at}\n"
        return f"{text}鍵: {signing.key_name()}\n署名: {signing.sign(text)}\n"

    @property
    def printed(self) -> str:
        """One line for the foot of a sheet; `is_in_chain` takes its two figures back."""
        groups = [self.head[start : start + _GROUP] for start in range(0, PRINTED_LENGTH, _GROUP)]
        day = format_date(timezone.localdate(datetime.fromisoformat(self.at)))
        return f"{day}の履歴{self.count:,}件　末尾 {' '.join(groups)}" if self.count else ""

    @classmethod
    def read(cls, text: str) -> Self:
        """The anchor that `signed` wrote. Raises NotAnAnchor."""
        lines = [line.partition(": ") for line in text.strip().splitlines()]
        if [name for name, _, _ in lines] != ["履歴の件数", "末尾", "日時", "鍵", "署名"]:
            raise NotAnAnchor
        count, head, at, key, signature = (value for _, _, value in lines)
        signed = "".join(f"{name}: {value}\n" for name, _, value in lines[:3])
        if not signing.is_signed(signed, signature, key):
            raise NotAnAnchor
        return cls(int(count), head, at)


def is_in_chain(count: int, head: str) -> bool:
    """Whether link number `count` still begins with `head`, the digits that a sheet shows, with blanks or without."""
    digits = "".join(head.split()).lower()
    return len(digits) >= PRINTED_LENGTH and Link.objects.filter(sequence=count, digest__startswith=digits).exists()


def keep(anchor: Anchor) -> None:
    """Put `anchor` beside the database, where who has only that cannot follow."""
    path = Path(settings.HISTORY_ANCHOR)
    path.parent.mkdir(parents=True, exist_ok=True)
    new = path.with_suffix(".new")
    new.write_text(anchor.signed, encoding="utf-8")
    new.replace(path)


def kept() -> Anchor | None:
    """The anchor that `keep` put there last; None where there is none yet. Raises NotAnAnchor."""
    try:
        return Anchor.read(Path(settings.HISTORY_ANCHOR).read_text(encoding="utf-8"))
    except FileNotFoundError:
        return None
    except UnicodeDecodeError:
        raise NotAnAnchor from None
