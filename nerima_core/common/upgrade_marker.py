"""The file that exists from an upgrade's first change to its end, so that an interruption is noticed."""

import json
from dataclasses import asdict, dataclass
from pathlib import Path

from django.conf import settings

NAME = "upgrade-unfinished.json"  # in VAR_DIR, which the way back moves aside


@dataclass(frozen=True)
class Marker:
    """`migrations`: how many were applied when the backup was made that `way_back` restores."""

    stage: str
    way_back: str
    migrations: int

    def save(self) -> None:
        """Whole or not at all."""
        draft = _path().with_suffix(".new")
        draft.write_text(json.dumps(asdict(self), ensure_ascii=False), encoding="utf-8")
        draft.replace(_path())

    def __str__(self) -> str:
        return (
            f"版の更新が完了していません（「{self.stage}」の途中）。実行中でなければ、"
            f"{settings.MANAGE_COMMAND} upgrade をもう一度実行すると、続きから更新します。\n{self.way_back}"
        )


def read() -> Marker | None:
    """That of an upgrade which is running or was interrupted."""
    try:
        return Marker(**json.loads(_path().read_text(encoding="utf-8")))
    except FileNotFoundError:
        return None
    except OSError, ValueError, TypeError:  # as after a power loss
        return Marker("不明", "以前の版に戻す方法は、docs/guide.md にあります。", migrations=0)


def remove() -> None:
    """The data is this release's."""
    _path().unlink(missing_ok=True)


def _path() -> Path:
    return Path(settings.VAR_DIR) / NAME
