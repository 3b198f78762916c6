"""Checks for user accounts that the directory cannot disable, or that cannot sign in through it."""

from collections.abc import Iterator, Sequence

from django.conf import settings

from nerima_core.organization.models import SignInMethod, User
from nerima_core.signin.ldap import directory
from nerima_privacy.operations.diagnosis.findings import Finding, warning

_DEACTIVATE = "退職者は、マスタ管理の「利用者」で無効にしてください。"
_MAKE_LOCAL = "このシステムのパスワードに切り替えるには、restore_sign_in 利用者名 --local --reason 理由 を実行します。"


def check_accounts() -> Iterator[Finding]:
    """Yield warnings that list the active users who cannot sign in through the directory, or whom it cannot disable."""
    users = list(User.objects.filter(is_active=True))
    for method, variable in ((SignInMethod.LDAP, "LDAP_SERVER"), (SignInMethod.OPENID, "OIDC_SERVER")):
        if not getattr(settings, variable):
            stranded = [user for user in users if user.sign_in_method == method]
            yield from _warn_about_users(
                stranded, f"{variable} が未設定のため、認証基盤でログインできない利用者", _MAKE_LOCAL
            )
    if settings.LDAP_SERVER:
        yield from _check_in_ldap(users)


def _check_in_ldap(users: Sequence[User]) -> Iterator[Finding]:
    try:
        entries = directory.find_each([user.username for user in users])
    except directory.EmptyBase:
        yield warning(
            "LDAP_BASE_DN の下にアカウントが1件もないため、利用者を照合できません。誰もログアウトさせていません。"
            "設定を修正するまで、管理者は、このシステムのパスワードでログインできます。"
        )
        return
    except directory.Unavailable:
        yield warning("利用者をディレクトリーと照合できません。接続できるようになると、自動で照合します。")
        return
    yield from _warn_about_users(
        [user for user in users if any(entry.hides_flags for entry in entries[user.username])],
        "userAccountControl を読み取れないため、ディレクトリーで無効にされても有効とみなされる利用者",
        "LDAP_BIND_DN のアカウントに、userAccountControl と accountExpires の読取りを許可してください。",
    )
    missing = [user for user in users if not entries[user.username]]
    yield from _warn_about_users(
        [user for user in missing if user.sign_in_method == SignInMethod.LDAP],
        "ディレクトリーに見つからなくなり、ログインできない利用者",
        f"{_DEACTIVATE}在職者は、利用者名と LDAP_BASE_DN を確認してください。{_MAKE_LOCAL}",
    )
    yield from _warn_about_users(
        [user for user in missing if user.uses_local_password],
        "ディレクトリーになく、このシステムのパスワードを使用する利用者",
        _DEACTIVATE,
    )
    yield from _warn_about_users(
        [user for user in missing if user.sign_in_method == SignInMethod.OPENID],
        "ディレクトリーになく、OpenID Connect でログインする利用者",
        _DEACTIVATE,
    )
    yield from _warn_about_users(
        [user for user in users if user.sign_in_method == SignInMethod.LOCAL and user not in missing],
        "ディレクトリーで無効にされても、このシステムのパスワードでログインできる利用者",
        "認証基盤に戻すには、restore_sign_in 利用者名 --directory --reason 理由 を実行します。",
    )


def _warn_about_users(users: Sequence[User], subject: str, remedy: str) -> Iterator[Finding]:
    if users:
        yield warning(f"{subject}：{'、'.join(user.username for user in users)}。{remedy}")
