"""The authentication backend. The directory checks a password; accounts and roles are the application's alone."""

import logging
from typing import Any

from django.contrib.auth import BACKEND_SESSION_KEY, get_backends, user_login_failed
from django.core.exceptions import PermissionDenied, ValidationError
from django.http import HttpRequest

from nerima_core.organization.models import Role, SignInMethod, User
from nerima_core.signin import methods, names
from nerima_core.signin.ldap import comparison, directory

logger = logging.getLogger("signin.ldap.backend")

LDAP_BACKEND = f"{__name__}.LdapBackend"
DOWN = (
    "庁内の認証基盤（Active Directory）に接続できないため、パスワードを確認できません。"
    "時間をおいてやり直すか、情報システムの担当に連絡してください。管理者は、このシステムのパスワードでログインできます。"
)
# Active Directory reports a lockout (775) whatever the password, so it is named to everybody who fails, or nobody.
REFUSED = (
    "利用者名またはパスワードが正しくありません。正しいはずの場合は、庁内のアカウントがロックされているか、"
    "無効になっていることがあります。情報システムの担当に連絡してください。"
)
_CHANGE = "庁内の端末（Windows）でパスワードを変更してから、新しいパスワードでログインしてください。"
_ASK = "情報システムの担当に連絡してください。"
# It gives these codes only for the right password, so they tell a stranger nothing.
_EXPLANATIONS = {
    "530": f"庁内のアカウントでは、この時間帯のログインが許可されていません。{_ASK}",
    "531": f"庁内のアカウントでは、ログインできる端末が制限されています。{_ASK}",
    "532": f"庁内のアカウントのパスワードは、有効期限が切れています。{_CHANGE}",
    "701": f"庁内のアカウントは、有効期限が切れています。{_ASK}",
    "773": f"庁内のアカウントのパスワードは、変更が必要です。{_CHANGE}",
}


def came_from_directory(request: HttpRequest) -> bool:
    """Whether the directory checked the password of this session."""
    return request.session.get(BACKEND_SESSION_KEY) == LDAP_BACKEND


class LdapBackend:
    """Stands before the backend of local passwords.

    For an account that the directory has or once had, its word is final: a local password from earlier days must
    not let in somebody who has left. Only while it is down does an administrator's count, so that somebody can act.
    """

    def authenticate(
        self, request: HttpRequest | None, username: str | None = None, password: str | None = None, **kwargs: Any
    ) -> User | None:
        """None leaves it to the local password. Raises ValidationError with what the form is to say."""
        if not (username and password):
            raise PermissionDenied
        users = names.users_named(username)
        user = next((candidate for candidate in users if candidate.username == username), None)
        if users and (user or users[0]).sign_in_method == SignInMethod.LOCAL:
            return None
        try:
            entries = directory.find(username)  # for unknown names too: the page must not tell who has an account
            methods.record_directory_states(dict.fromkeys(users, comparison.state_of(entries)))
            if not entries:
                return None  # the next backend refuses an account that the directory once had
            code = directory.refusal(entries[0], password) if users and len(entries) == 1 else ""
        except directory.Unavailable as error:
            logger.error("the LDAP directory is unavailable (%s); doctor names the cause", error)
            if user and user.may_have_local_password and user.has_usable_password() and Role.ADMIN in user.roles_today:
                if user.check_password(password):
                    return None
                # A password was tried, and must count towards the lockout; nobody else's was.
                user_login_failed.send(sender=__name__, credentials={"username": username}, request=request)
            raise ValidationError(DOWN, code="directory_down") from error
        if code is None:
            if len(users) > 1:
                raise ValidationError(names.AMBIGUOUS, code="ambiguous_name")
            return users[0]
        if code in _EXPLANATIONS:
            raise ValidationError(_EXPLANATIONS[code], code="directory_refused")
        raise PermissionDenied

    def get_user(self, user_id: Any) -> Any:
        """As for a local password."""
        return get_backends()[-1].get_user(user_id)
