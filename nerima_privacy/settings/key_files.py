"""Stores a ward's secret keys as files in VAR_DIR on a personal machine.

Missing keys are generated if the database has no audit trail yet.
"""

import os
import secrets
import sqlite3
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from typing import Any

from cryptography.fernet import Fernet
from django.core.exceptions import ImproperlyConfigured

from nerima_core.history.signing import new_key

_KEYS: dict[str, tuple[str, Callable[[], str]]] = {
    "SECRET_KEY": ("secret-key", lambda: secrets.token_urlsafe(50)),
    "CASE_KEYS": ("case-key", lambda: Fernet.generate_key().decode()),
    "HISTORY_KEY": ("history-key", new_key),
}
_ANY_LINK = "SELECT 1 FROM history_link LIMIT 1"


def paths(folder: Path) -> dict[str, Path]:
    """Return a dict from each key setting's name to its file in `folder`."""
    return {name: folder / file for name, (file, _) in _KEYS.items()}


def read(folder: Path, database: dict[str, Any], url: str) -> tuple[dict[str, str], set[str]]:
    """Read the secret keys from their files, and return (keys by setting name, names whose file is missing).

    Missing files are created if the database is unused, or if only SECRET_KEY is missing. A key that stays missing gets
    a temporary value for this process, so that commands can still read. `history.keys` then refuses to write.
    """
    files = paths(folder)
    missing = {name for name, path in files.items() if not path.exists()}
    # If the other keys exist, a new SECRET_KEY only ends the current sessions.
    if missing == {"SECRET_KEY"} or (missing and _is_unused(database, url)):
        for name in missing:
            _create(files[name], _KEYS[name][1]())
        missing = set()
    try:
        return {name: _KEYS[name][1]() if name in missing else files[name].read_text() for name in files}, missing
    except OSError as error:
        raise _unusable(folder, error) from error


def _create(path: Path, key: str) -> None:
    """Write `key` to `path` atomically, unless the file exists by then because another process has just written it."""
    draft = path.with_name(f"{path.name}.{os.getpid()}")
    try:
        path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        draft.touch(mode=0o600)
        draft.write_text(key)
        try:
            path.hardlink_to(draft)  # unlike a rename, this never replaces a file
        except FileExistsError:
            pass
        except OSError:  # the file system has no hard links
            if not path.exists():
                draft.replace(path)
        draft.unlink(missing_ok=True)
    except OSError as error:
        raise _unusable(path.parent, error) from error


def _unusable(folder: Path, error: OSError) -> ImproperlyConfigured:
    return ImproperlyConfigured(
        f"データの保存先 {folder} を使えません（{error.strerror}）。"
        "読み書きできるフォルダーを VAR_DIR に指定してください。"
    )


def _is_unused(database: dict[str, Any], url: str) -> bool:
    """Return whether the database has no audit trail yet. An unreachable database counts as used.

    The drivers are called directly, because Django is not set up yet.
    """
    if url:
        import psycopg

        try:
            with psycopg.connect(url, connect_timeout=5) as server:
                return server.execute(_ANY_LINK).fetchone() is None
        except psycopg.Error as error:
            return isinstance(error, psycopg.errors.UndefinedTable)
    if not Path(database["NAME"]).exists():
        return True
    try:
        with closing(sqlite3.connect(database["NAME"])) as file:
            return file.execute(_ANY_LINK).fetchone() is None
    except sqlite3.Error as error:
        return "no such table" in str(error)
