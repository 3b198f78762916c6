"""Collects the static files, and detects when that can be skipped. Compressing them takes most of the startup time."""

import hashlib
from pathlib import Path

from django.conf import settings
from django.contrib.staticfiles.finders import get_finders
from django.core.management import call_command

from nerima_core.common import temp_files


def collect() -> None:
    call_command("collectstatic", interactive=False, verbosity=0)
    with temp_files.atomic_file(_stamp()) as file:
        file.write(_fingerprint().encode())


def are_current() -> bool:
    """Return whether neither the sources nor the collected files have changed since `collect`."""
    try:
        return _stamp().read_bytes() == _fingerprint().encode()
    except OSError:
        return False


def _stamp() -> Path:
    return Path(settings.VAR_DIR) / "static-collected"


def _fingerprint() -> str:
    sources = [Path(storage.path(name)) for finder in get_finders() for name, storage in finder.list([])]
    digest = hashlib.sha256(repr(settings.STORAGES["staticfiles"]).encode())
    for path in sorted(sources):
        digest.update(bytes(path) + path.read_bytes())
    for path in sorted(Path(settings.STATIC_ROOT).rglob("*")):
        status = path.stat()
        digest.update(f"{path} {status.st_size} {status.st_mtime_ns}".encode())
    return digest.hexdigest()
