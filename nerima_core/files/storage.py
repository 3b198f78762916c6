"""保管場所: contents by their digest, under VAR_DIR/files; never reached by a path from outside.

Where several hosts serve, files.bucket keeps them instead.
"""

import hashlib
from contextlib import suppress
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

from django.core.files import File
from django.core.files.storage import FileSystemStorage, Storage, storages

from nerima_core.common import temp_files

MOST_IN_MEMORY = 1024 * 1024  # bytes; a larger content is passed on piece by piece
_LONGEST_WRITE = timedelta(minutes=10)


class DigestStorage(FileSystemStorage):
    """Files named by what is in them: the same name is the same content, written whole or not at all."""

    def get_available_name(self, name: str, max_length: int | None = None) -> str:
        """The name itself."""
        return name

    def _save(self, name: str, content: Any) -> str:
        path = Path(self.path(name))
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        with temp_files.atomic_file(path) as file:
            for chunk in content.chunks():
                file.write(chunk)
        return name


def sweep_unfinished(now: datetime) -> None:
    """Remove what a killed process was writing, where it had a name: on some file systems, and in earlier releases."""
    storage = store()
    if isinstance(storage, DigestStorage):
        for path in Path(storage.location).glob(f"??/??/{temp_files.UNFINISHED}*"):
            with suppress(FileNotFoundError):
                if path.stat().st_mtime < (now - _LONGEST_WRITE).timestamp():
                    path.unlink()


def store() -> Storage:
    """The storage of uploaded and printed files (setting STORAGES, "files")."""
    return storages["files"]


def digest_of(content: bytes) -> str:
    """SHA-256, in hexadecimal."""
    return hashlib.sha256(content).hexdigest()


def holds(file: File, digest: str) -> bool:
    """Whether the content of `file` is that of `digest`; read piece by piece, for some have hundreds of megabytes."""
    return digest_of_file(file) == digest


def digest_of_file(file: File) -> str:
    found = hashlib.sha256()
    for piece in file.chunks():
        found.update(piece)
    return found.hexdigest()


def place_of(digest: str) -> str:
    """Where a content lies in the store."""
    return f"{digest[:2]}/{digest[2:4]}/{digest}"
