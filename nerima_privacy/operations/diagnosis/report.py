"""The checks in their order. One that needs what an earlier one found broken is not made."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from functools import partial

from django.conf import settings
from django.db import Error

from nerima_privacy.operations.diagnosis import accounts, connections, database, machine, mail
from nerima_privacy.operations.diagnosis.findings import Finding, first_line

_MARKS = {"ok": "正常", "warning": "注意", "error": "異常", "skipped": "未確認"}


@dataclass(frozen=True)
class Check:
    """`needs`: the code of a check that must have passed."""

    code: str
    subject: str
    run: Callable[[], Iterable[Finding]]
    needs: str = ""


@dataclass(frozen=True)
class Result:
    """`state` is "ok", "warning", "error" or "skipped"."""

    code: str
    subject: str
    state: str
    messages: list[str]

    def __str__(self) -> str:
        return "\n".join([f"［{_MARKS[self.state]}］{self.subject}", *self.messages]).replace("\n", "\n    ")


def _basics(*, will_migrate: bool) -> list[Check]:
    return [
        Check("settings", "設定", machine.check_settings),
        Check("packages", "パッケージとフォント", machine.check_packages),
        Check("system_files", "systemd と nginx の設定", machine.check_system_files),
        Check("database", "データベースへの接続", database.check_connection),
        Check("clients", "PostgreSQL のバックアップ用プログラム（使用時）", database.check_clients, "database"),
        Check("roles", "データベースの権限", partial(database.check_roles, will_migrate=will_migrate), "database"),
        Check("tables", "文字コードと表", partial(database.check_tables, will_migrate=will_migrate), "roles"),
        Check("keys", "鍵", database.check_keys, "roles"),
        Check("sqlite", "SQLite の版（使用時）", database.check_sqlite),
    ]


INSTALLATION = [
    *_basics(will_migrate=False),
    Check("static_files", "静的ファイル", machine.check_static_files),
    Check("operation", "一括処理、バックアップ、ディスク", database.check_operation, "tables"),
    Check("proxy", "プロキシ", connections.check_proxy),
    Check("mail", "メール", mail.check_mail),
    Check("directory", "Active Directory（設定時）", connections.check_directory),
    Check("oidc", "OpenID Connect（設定時）", connections.check_openid_connect),
    Check("usernames", "利用者名", connections.check_usernames, "tables"),
    Check("accounts", "利用者と認証基盤の照合（設定時）", accounts.check_accounts, "tables"),
]
BEFORE_UPGRADE = [*_basics(will_migrate=True), Check("stopped", "サービスの停止", database.check_stopped, "tables")]
# What a release may ask of the operator: packages, files under /etc, and how the other machines are reached.
_OUTLASTING = {
    "packages",
    "system_files",
    "database",
    "clients",
    "roles",
    "tables",
    "directory",
    "oidc",
    "usernames",
    "accounts",
}


def installation_checks(test_address: str) -> Iterator[Check]:
    """Yield all checks. With an address, the check of mail sends a test mail there."""
    for check in INSTALLATION:
        if check.code == "mail":
            yield replace(check, run=partial(mail.check_mail, test_address))
        else:
            yield check


def left_after_upgrade() -> list[Result]:
    """What this installation still needs from its operator. A ward without mail has chosen that."""
    codes = _OUTLASTING | ({"mail"} if settings.MAIL_SERVER["host"] else set())
    return [result for result in results(one for one in INSTALLATION if one.code in codes) if result.messages]


def results(checks: Iterable[Check]) -> Iterator[Result]:
    """One for each of `checks`, as soon as it is known."""
    passed = {""}
    for check in checks:
        if check.needs not in passed:
            yield Result(check.code, check.subject, "skipped", [])
            continue
        try:
            found = list(check.run())
        except (Error, OSError, ValueError) as error:  # ValueError: a malformed key, which "settings" has named
            found = [Finding(f"確認できません（{first_line(error)}）。先に、他の異常を解消してください。")]
        state = "ok" if not found else "warning" if all(one.is_warning for one in found) else "error"
        if state != "error":
            passed.add(check.code)
        yield Result(check.code, check.subject, state, [one.message for one in found])
