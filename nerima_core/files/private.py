"""Temporary storage for job inputs and results that contain personal data (一時ファイル).

They are encrypted, belong to one user, and are deleted after LIFETIME. They are in the file store, which all hosts
share, and have no database row. Backups and exports follow the rows, and so leave them out.
"""

import json
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, Self
from uuid import UUID, uuid4

from django.core.files.base import ContentFile
from django.tasks import task
from django.utils import timezone

from nerima_core.common import error_isolation
from nerima_core.files.storage import store
from nerima_core.history import casekeys
from nerima_core.history.errors import DomainError
from nerima_core.organization.models import User

LIFETIME = timedelta(hours=2)
LIFETIME_WORDS = "2時間"
_ROOT = "private"
_LABEL = "label"


class Expired(DomainError):
    """Raised when a temporary folder has expired, is missing or belongs to another user."""

    default_message = (
        f"このファイルは、保存期間（{LIFETIME_WORDS}）が経過したため削除しました。もう一度選択してください。"
    )


@dataclass(frozen=True)
class PrivateFolder:
    """One user's temporary folder of named, encrypted parts. `key` is a random UUID that reveals nothing about them."""

    key: UUID

    @classmethod
    def create(cls, owner: User) -> Self:
        """Create an empty folder for `owner`, and queue its deletion for the end of its lifetime."""
        folder, now = cls(uuid4()), timezone.now()
        folder.write_json(_LABEL, {"owner": owner.pk, "until": (now + LIFETIME).isoformat()})
        delete_expired.using(run_after=now + LIFETIME).enqueue()
        return folder

    @classmethod
    def of(cls, owner: User, key: UUID | str) -> Self:
        """Return the folder with this key.

        Raises Expired if it is missing, has expired or does not belong to `owner`.
        """
        folder = cls(UUID(str(key)))
        label = folder.read_json(_LABEL)
        if label is None or label["owner"] != owner.pk or datetime.fromisoformat(label["until"]) <= timezone.now():
            raise Expired
        return folder

    def write(self, part: str, content: bytes) -> None:
        """Encrypt `content` and store it under the name `part`, replacing any earlier content."""
        store().save(self._path(part), ContentFile(casekeys.encrypt_bytes(content)))

    def read(self, part: str) -> bytes | None:
        """Return the decrypted content stored under the name `part`, or None if there is none."""
        try:
            with store().open(self._path(part)) as file:
                return casekeys.decrypt_bytes(file.read())
        except FileNotFoundError:
            return None

    def write_json(self, part: str, value: Any) -> None:
        """Store `value` as encrypted JSON under the name `part`, replacing any earlier content."""
        self.write(part, json.dumps(value).encode())

    def read_json(self, part: str) -> Any:
        """Return the JSON value stored under the name `part`, or None if there is none."""
        content = self.read(part)
        return None if content is None else json.loads(content)

    def delete(self) -> None:
        """Delete the folder with all its parts."""
        for part in _list(self._path(""))[1]:
            store().delete(self._path(part))
        with suppress(OSError):  # a job has just written another part: the next sweep takes it
            store().delete(self._path("").rstrip("/"))

    def _path(self, part: str) -> str:
        return f"{_ROOT}/{self.key}/{part}"


def sweep(now: datetime) -> None:
    """Delete the temporary folders that have expired, and those whose owner label is missing or cannot be decrypted."""
    error_isolation.each(_list(f"{_ROOT}/")[0], lambda name: _delete_if_expired(name, now))


def _delete_if_expired(name: str, now: datetime) -> None:
    try:
        folder, label = PrivateFolder(UUID(name)), None
    except ValueError:
        return  # not a folder that this module created
    with suppress(casekeys.WardKeyMissing):
        label = folder.read_json(_LABEL)
    if label is None or datetime.fromisoformat(label["until"]) <= now:
        folder.delete()


@task()
def delete_expired() -> None:
    """Delete the expired temporary folders, as a background task."""
    sweep(timezone.now())


def _list(path: str) -> tuple[list[str], list[str]]:
    try:
        return store().listdir(path)
    except FileNotFoundError:
        return [], []
