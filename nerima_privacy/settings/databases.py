"""The one place where SQLite and PostgreSQL differ in their settings."""

from pathlib import Path
from urllib.parse import unquote

from django.core.exceptions import ImproperlyConfigured


def sqlite(path: Path) -> dict:
    """The embedded database. IMMEDIATE takes the write lock at the start, so that no writer is told "locked" midway."""
    return {
        "ENGINE": "nerima_core.history.databases.sqlite3",
        "NAME": path,
        # A new connection reads the whole schema, and the first must write a file: a full disk would stop readers too.
        "CONN_MAX_AGE": None,
        "OPTIONS": {
            "transaction_mode": "IMMEDIATE",
            "timeout": 30,
            "cached_statements": 512,  # preparing a wide join costs more than running it, and 128 are soon used up
            # What was confirmed outlasts a power cut; what was erased is overwritten.
            "init_command": "PRAGMA journal_mode=WAL;PRAGMA synchronous=FULL;PRAGMA secure_delete=ON;"
            "PRAGMA cache_size=-16000;",  # kB; the default 2 MB are less than one batch of an import
        },
    }


def sqlite_file(url: str) -> Path | None:
    """The file of `sqlite:///relative/path` or `sqlite:////absolute/path`; None for a URL of another scheme."""
    if not url.startswith("sqlite:"):
        return None
    name = unquote(url.removeprefix("sqlite:///"))
    if not url.startswith("sqlite:///") or name in {"", ":memory:"} or "?" in url or Path(name).is_dir():
        raise ImproperlyConfigured(f"DATABASE_URL に SQLite のファイルを指定してください。{_SQLITE_FORMS}")
    path = Path(name).absolute()
    if not path.parent.is_dir():
        raise ImproperlyConfigured(
            f"DATABASE_URL のフォルダー {path.parent} がありません。作成するか、指定を修正してください。{_SQLITE_FORMS}"
        )
    return path


def postgresql(url: str, *, pool: bool) -> dict:
    """A URL as libpq reads it: `postgresql://user:password@host:port/name?option=…`, several hosts with commas."""
    # Here, because a start on SQLite does without the driver.
    from psycopg import ProgrammingError
    from psycopg.conninfo import conninfo_to_dict

    from nerima_core.history.databases.postgresql.hosts import ReadOnlyFallbackConnection

    try:
        options: dict = dict(conninfo_to_dict(url)) if "://" in url else {}
    except ProgrammingError:
        options = {}
    if "dbname" not in options:
        raise ImproperlyConfigured(
            "DATABASE_URL は postgresql://利用者:パスワード@ホスト:ポート/データベース名 の形です。" + _SQLITE_FORMS
        )
    place = {key: options.pop(name, "") for key, name in _PLACE.items()}
    # Over large tables the server would compile a page's statement for seconds, to run it in milliseconds.
    options.setdefault("options", "-c jit=off")
    # Planning a page's statements takes longer than running them, so a connection prepares those that it repeats.
    options |= {"server_side_binding": True, "prepare_threshold": 2}
    if pool:
        options = _IMPATIENT | options
        # Seconds: nobody waits longer for a server that is away, and the next one in the queue neither.
        # As long it goes on trying for one of them: its pauses double, and would outlast a server that is back.
        options["pool"] = {"min_size": 1, "max_size": 8, "timeout": 5, "reconnect_timeout": 5}
        if "target_session_attrs" in options:
            # No process stays with a standby for longer than a minute after there is a server to write to.
            options["pool"] |= {"connection_class": ReadOnlyFallbackConnection, "max_lifetime": 60}
    return {
        "ENGINE": "nerima_core.history.databases.postgresql",
        **place,
        "OPTIONS": options,
        "CONN_HEALTH_CHECKS": pool,  # a connection that waited may have lost its server: the next page need not fail
    }


_SQLITE_FORMS = "SQLite は sqlite:///相対パス、または sqlite:////絶対パス（斜線4本）の形です。"
_PLACE = {"NAME": "dbname", "USER": "user", "PASSWORD": "password", "HOST": "host", "PORT": "port"}
# A host that lost its power says nothing: after so many seconds (the last number: milliseconds) it is taken for away.
_IMPATIENT = {
    "connect_timeout": 2,
    "keepalives_idle": 5,
    "keepalives_interval": 2,
    "keepalives_count": 3,
    "tcp_user_timeout": 5_000,
}
