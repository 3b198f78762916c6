"""Lists the installation checks in order, and runs them. A check is skipped if its prerequisite failed."""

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
    """One check of the installation. `needs` is the code of a check that must pass first."""

    code: str
    subject: str
    run: Callable[[], Iterable[Finding]]
    needs: str = ""


@dataclass(frozen=True)
class Result:
    """The outcome of one installation check. `state` is "ok", "warning", "error" or "skipped"."""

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
# The checks repeated after an upgrade. A release may need the operator to change packages, files under /etc, or
# connections to other machines.
_POST_UPGRADE_CODES = {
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
    """Yield all installation checks. If `test_address` is given, the mail check sends a test mail to it."""
    for check in INSTALLATION:
        if check.code == "mail":
            yield replace(check, run=partial(mail.check_mail, test_address))
        else:
            yield check


def post_upgrade_problems() -> list[Result]:
    """Run the post-upgrade checks, and return the results that need the operator's attention.

    Mail is checked only if a server is configured, because a ward may choose not to use mail.
    """
    codes = _POST_UPGRADE_CODES | ({"mail"} if settings.MAIL_SERVER["host"] else set())
    return [result for result in results(one for one in INSTALLATION if one.code in codes) if result.messages]


def results(checks: Iterable[Check]) -> Iterator[Result]:
    """Run `checks` in order, yielding a Result for each. A check whose prerequisite has not passed is skipped."""
    passed = {""}
    for check in checks:
        if check.needs not in passed:
            yield Result(check.code, check.subject, "skipped", [])
            continue
        try:
            found = list(check.run())
        except (Error, OSError, ValueError) as error:  # ValueError: a malformed key, which the "settings" check reports
            found = [Finding(f"確認できません（{first_line(error)}）。先に、他の異常を解消してください。")]
        state = "ok" if not found else "warning" if all(one.is_warning for one in found) else "error"
        if state != "error":
            passed.add(check.code)
        yield Result(check.code, check.subject, state, [one.message for one in found])
