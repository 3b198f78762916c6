"""The LDAP authentication backend. The directory only checks passwords; accounts and roles stay in the application."""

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
# Active Directory reports a lockout (775) whatever the password, so a specific message would reveal that the account
# exists. This one mentions the possibility to everybody who fails.
REFUSED = (
    "利用者名またはパスワードが正しくありません。正しいはずの場合は、庁内のアカウントがロックされているか、"
    "無効になっていることがあります。情報システムの担当に連絡してください。"
)
_CHANGE = "庁内の端末（Windows）でパスワードを変更してから、新しいパスワードでログインしてください。"
_ASK = "情報システムの担当に連絡してください。"
# Active Directory returns these codes only for a correct password, so explaining them reveals nothing to a stranger.
_EXPLANATIONS = {
    "530": f"庁内のアカウントでは、この時間帯のログインが許可されていません。{_ASK}",
    "531": f"庁内のアカウントでは、ログインできる端末が制限されています。{_ASK}",
    "532": f"庁内のアカウントのパスワードは、有効期限が切れています。{_CHANGE}",
    "701": f"庁内のアカウントは、有効期限が切れています。{_ASK}",
    "773": f"庁内のアカウントのパスワードは、変更が必要です。{_CHANGE}",
}


def came_from_directory(request: HttpRequest) -> bool:
    """Return whether this session was signed in through the LDAP backend."""
    return request.session.get(BACKEND_SESSION_KEY) == LDAP_BACKEND


class LdapBackend:
    """An authentication backend that checks passwords against LDAP, and runs before the local password backend.

    It skips accounts that were explicitly made local. For any other account that is or was in the directory, the
    directory's answer is final: an old local password must not let in somebody who has left. Only during an outage may
    an administrator use a local password, so that somebody can act.
    """

    def authenticate(
        self, request: HttpRequest | None, username: str | None = None, password: str | None = None, **kwargs: Any
    ) -> User | None:
        """Return the user if the LDAP directory accepts the password, or None to leave the check to the local backend.

        Raises PermissionDenied for wrong credentials, and ValidationError with a more specific message for the form.
        """
        if not (username and password):
            raise PermissionDenied
        users = names.users_named(username)
        user = next((candidate for candidate in users if candidate.username == username), None)
        if users and (user or users[0]).sign_in_method == SignInMethod.LOCAL:
            return None
        try:
            entries = directory.find(username)  # also for unknown names, so as not to reveal who has an account
            methods.record_directory_states(dict.fromkeys(users, comparison.state_of(entries)))
            if not entries:
                return None  # the next backend rejects an account that was once in the directory
            code = directory.password_error_code(entries[0], password) if users and len(entries) == 1 else ""
        except directory.Unavailable as error:
            logger.error("the LDAP directory is unavailable (%s); doctor names the cause", error)
            if user and user.may_have_local_password and user.has_usable_password() and Role.ADMIN in user.roles_today:
                if user.check_password(password):
                    return None
                # This password was checked, so the failure counts towards the lockout. Other users' attempts during an
                # outage do not.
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
        """Load the session's user through the local password backend."""
        return get_backends()[-1].get_user(user_id)
