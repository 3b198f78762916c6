"""What production refuses to run with, one clear line each.

What the settings alone tell is a system check, so that every command says it. What the database tells (a demo password
that still works) stops only the serving: the commands must go on working, for with them the password is changed.
"""

import contextlib
import hashlib
import sys
from collections import defaultdict
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import django
from cryptography.fernet import Fernet
from django.conf import settings
from django.core.checks import Error, run_checks
from django.core.exceptions import ImproperlyConfigured

from nerima_core.history import signing
from nerima_core.signin.ldap.directory import setting_errors

NO_SECRET_KEY = "unset"  # noqa: S105  what stands in for a secret that was not given
SECRET_KEY_LENGTH = 50  # characters, as Django's own generator makes them
GUNICORN_HALTS = 3  # a worker's exit status that makes gunicorn give up instead of trying again


def settings_refusals() -> Iterator[tuple[str, str]]:
    """The (name, message) of each setting with which production must not run."""
    secret = settings.SECRET_KEY
    if secret == NO_SECRET_KEY:
        yield "secret_key", "SECRET_KEY を設定してください。"
    elif len(secret) < SECRET_KEY_LENGTH or len(set(secret)) < 10 or secret.startswith("django-insecure-"):
        yield "secret_key", f"SECRET_KEY は{SECRET_KEY_LENGTH}文字以上の推測できない文字列にしてください。"
    if not settings.CASE_KEYS:
        yield "case_keys", f"CASE_KEYS を設定してください（{settings.MANAGE_COMMAND} case_keys new で作成できます）。"
    elif not all(_is_key(key) for key in settings.CASE_KEYS):
        advice = f"{settings.MANAGE_COMMAND} case_keys new で作成できます"
        yield "case_keys", f"CASE_KEYS に、鍵の形式でない値があります（{advice}）。"
    if not signing.is_key(settings.HISTORY_KEY):
        yield (
            "history_key",
            f"HISTORY_KEY に鍵を設定してください（{settings.MANAGE_COMMAND} history_key new で作成できます）。",
        )
    if settings.DEBUG:
        yield "debug", "DEBUG を設定しないでください。本番では使えません。"
    if not settings.ALLOWED_HOSTS or "*" in settings.ALLOWED_HOSTS:
        yield (
            "allowed_hosts",
            "ALLOWED_HOSTS にこのサーバーのホスト名を設定してください（* は使えません）。",
        )
    yield from (("ldap", fault) for fault in setting_errors())
    if not settings.DATABASE_IS_CHOSEN:
        yield "database", "DATABASE_URL（PostgreSQL）、または SQLite を置く VAR_DIR を設定してください。"


def _is_key(text: str) -> bool:
    try:
        Fernet(text)
    except ValueError:
        return False
    return True


def check_settings(**kwargs: Any) -> list[Error]:
    """設定の検査: Django's form of `settings_refusals`, for every command."""
    return [Error(message, id=f"nerima_privacy.{name}") for name, message in settings_refusals()]


def users_with_demo_password() -> list[str]:
    """The names of the active users who can still sign in with the password that the demo ward's papers print.

    Trying one hash takes a fifth of a second on purpose; so what was tried in vain is remembered beside the data, and a
    start tries only the passwords that are new since the last one.
    """
    from django.contrib.auth import get_user_model
    from django.contrib.auth.hashers import check_password, is_password_usable

    from nerima_core.organization.demo import DEMO_PASSWORD

    users = defaultdict(list)
    for name, encoded in get_user_model().objects.filter(is_active=True).values_list("username", "password"):
        users[encoded].append(name)
    memory = Path(settings.VAR_DIR) / "tried-passwords"
    tried = set(memory.read_text().split()) if memory.exists() else set()
    safe, unsafe = [], []
    for encoded, names in users.items():
        digest = hashlib.sha256(f"{DEMO_PASSWORD} {encoded}".encode()).hexdigest()
        if digest not in tried and is_password_usable(encoded) and check_password(DEMO_PASSWORD, encoded):
            unsafe += names
        else:
            safe.append(digest)
    with contextlib.suppress(OSError):  # a folder that may not be written to only makes the next start slower
        memory.write_text("\n".join(safe))
    return sorted(unsafe)


def installation_refusals() -> Iterator[str]:
    """The message of each thing in the database and among the collected files with which production must not serve."""
    from django.db import DatabaseError

    from nerima_privacy.operations.diagnosis.database import check_sqlite

    yield from (finding.message for finding in check_sqlite())
    if not (Path(settings.STATIC_ROOT) / "staticfiles.json").exists():
        yield f"静的ファイルがありません。{settings.MANAGE_COMMAND} collectstatic を実行してください。"
    try:
        refusals = _database_refusals()
        yield from refusals
        names = [] if refusals else users_with_demo_password()
    except DatabaseError as error:
        reason = str(error).strip().splitlines()[0]
        advice = f"接続先を確認し、{settings.MANAGE_COMMAND} migrate を実行してください"
        yield f"データベースを使えません。{advice}（{reason}）。"
        return
    if names:
        yield f"見本のパスワードの利用者がいます。パスワードを変更するか無効にしてください: {'、'.join(names)}"


def _database_refusals(*, will_migrate: bool = False) -> list[str]:
    """Tables that do not fit the program, or keys of another ward."""
    from nerima_core.common import schema_version
    from nerima_core.history import keys

    return schema_version.startup_errors(will_migrate=will_migrate) or keys.problems()


@cache  # the server asks before it starts, and again when it loads the application
def note_keys() -> None:
    """Bind the database to the ward's case keys, and warn of what other keys have left in it."""
    from django.db import connection

    from nerima_core.history import casekeys, keys

    if not connection.is_read_only:
        casekeys.bind_ward_keys()
    for line in keys.warnings():
        print(f"注意: {line}", file=sys.stderr, flush=True)


def refuse_wrong_database() -> None:
    """準備の前の検査: a database that does not open, does not fit program or keys, or is empty where a ward was."""
    from django.db import DatabaseError, connection

    try:
        is_empty = not connection.introspection.table_names()
    except DatabaseError as error:
        _refuse([f"データベースを開けません。接続先と空き容量を確認してください（{str(error).splitlines()[0]}）。"])
    _refuse(_database_refusals(will_migrate=True))  # `migrate` finds nothing missing there
    if is_empty and is_production() and any(map(Path.exists, (settings.HISTORY_ANCHOR, settings.LAST_BACKUP))):
        _refuse(
            [
                f"{settings.VAR_DIR} は使われていたデータのフォルダーですが、データベースが空です。"
                f"接続先を確認するか、{settings.MANAGE_COMMAND} restore でバックアップから復元してください。"
            ]
        )


def close_connections() -> None:
    """Leave no connection and no pool behind: gunicorn forks after this, and two processes cannot share one."""
    from django.db import connections

    connections.close_all()
    for connection in connections.all(initialized_only=True):
        if hasattr(connection, "close_pool"):
            connection.close_pool()


def set_up() -> None:
    """As django.setup(), but that a variable that cannot be read ends the process with one line."""
    try:
        django.setup()
    except ImproperlyConfigured as wrong:
        _refuse([str(wrong)])


def is_production() -> bool:
    """Whether the settings ask for the checks of a start."""
    return getattr(settings, "REFUSE_UNSAFE_START", False)


def refuse_unsafe_settings() -> None:
    """設定の検査, before anything is prepared with them; nothing on one's own machine."""
    if is_production():
        _refuse([message for _, message in settings_refusals()])


def refuse_missing_packages() -> None:
    """End the process when a library, font or program of the system is missing, with one command for all of them."""
    from nerima_core.common.system_packages import summary
    from nerima_core.files import checks as redaction
    from nerima_core.printing import checks as printing

    _refuse(summary(run_checks(tags=[printing.TAG, redaction.TAG])))


def refuse_unsafe_start() -> None:
    """起動の検査: the settings, and then what database and files tell; on one's own machine only the tables."""
    from nerima_core.common import schema_version

    refuse_unsafe_settings()
    if is_production():
        refusals = list(installation_refusals())
        if not refusals:
            note_keys()
    else:
        refusals = schema_version.startup_errors()
    close_connections()
    _refuse(refusals)


def _refuse(refusals: list[str]) -> None:
    """Print what is wrong, if anything is, and end the process."""
    if refusals:
        print("\n".join(f"起動できません: {line}" for line in refusals), file=sys.stderr, flush=True)
        raise SystemExit(GUNICORN_HALTS)
