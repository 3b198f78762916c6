"""A marker file that exists from an upgrade's first change until its end, so that an interruption is noticed."""

import json
from dataclasses import asdict, dataclass
from pathlib import Path

from django.conf import settings

NAME = "upgrade-unfinished.json"  # in VAR_DIR, which a rollback moves aside


@dataclass(frozen=True)
class Marker:
    """The state of an unfinished upgrade.

    `way_back` explains how to restore the backup, and `migrations` is how many were applied when that backup was made.
    """

    stage: str
    way_back: str
    migrations: int

    def save(self) -> None:
        """Write the upgrade marker file atomically."""
        draft = _path().with_suffix(".new")
        draft.write_text(json.dumps(asdict(self), ensure_ascii=False), encoding="utf-8")
        draft.replace(_path())

    def __str__(self) -> str:
        return (
            f"版の更新が完了していません（「{self.stage}」の途中）。実行中でなければ、"
            f"{settings.MANAGE_COMMAND} upgrade をもう一度実行すると、続きから更新します。\n{self.way_back}"
        )


def read() -> Marker | None:
    """Return the marker of an upgrade that is running or was interrupted, or None if there is none."""
    try:
        return Marker(**json.loads(_path().read_text(encoding="utf-8")))
    except FileNotFoundError:
        return None
    except OSError, ValueError, TypeError:  # the file is damaged, as after a power loss
        return Marker("不明", "以前の版に戻す方法は、docs/guide.md にあります。", migrations=0)


def remove() -> None:
    """Delete the file that marks an unfinished upgrade, if it exists."""
    _path().unlink(missing_ok=True)


def _path() -> Path:
    return Path(settings.VAR_DIR) / NAME
