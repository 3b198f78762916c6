"""Adds ZIP entries that other users can read after unpacking. `ZipFile.writestr` alone gives them mode 0600."""

import shutil
import stat
from pathlib import PurePosixPath
from typing import IO
from zipfile import ZipFile, ZipInfo

from django.utils import timezone


def add_file(archive: ZipFile, name: str, content: bytes | str) -> None:
    """Add a file with mode 0644."""
    archive.writestr(_entry(name, stat.S_IFREG | 0o644), content, archive.compression)


def copy_file(archive: ZipFile, name: str, source: IO[bytes]) -> None:
    """Stream `source` into the archive as a file with mode 0644, without loading it into memory."""
    entry = _entry(name, stat.S_IFREG | 0o644)
    entry.compress_type = archive.compression
    with archive.open(entry, "w") as target:
        shutil.copyfileobj(source, target)


def add_folders(archive: ZipFile, name: str) -> None:
    """Add the missing folders of the file `name` with mode 0755. Otherwise the umask of whoever unpacks it decides."""
    for folder in reversed(PurePosixPath(name).parents[:-1]):
        try:
            archive.getinfo(f"{folder}/")
        except KeyError:
            archive.writestr(_entry(f"{folder}/", stat.S_IFDIR | 0o755), b"")


def _entry(name: str, mode: int) -> ZipInfo:
    entry = ZipInfo(name, timezone.localtime().timetuple()[:6])
    entry.external_attr = mode << 16
    return entry
