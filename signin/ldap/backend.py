"""The authentication backend. The directory checks a password; accounts and roles are the application's alone."""

import logging
from typing import Any

from django.contrib.auth import BACKEND_SESSION_KEY, get_backends, user_login_failed
from django.core.exceptions import PermissionDenied, ValidationError
from django.http import HttpRequest

from organization.models import Role, User
from signin.ldap import directory

logger = logging.getLogger(__name__)

LDAP_BACKEND = f"{__name__}.LdapBackend"
DOWN = (
    "庁内の認証基盤（Active Directory）に接続できないため、パスワードを確認できません。"
    "時間をおいてやり直すか、情報システムの担当に連絡してください。管理者は、このシステムのパスワードでログインできます。"
)


def came_from_directory(request: HttpRequest) -> bool:
    """Whether the directory checked the password of this session."""
    return request.session.get(BACKEND_SESSION_KEY) == LDAP_BACKEND


class LdapBackend:
    """Stands before the backend of local passwords.

    For an account that the directory has, its word is final: a local password from earlier days must not let in
    somebody whom it has disabled. An administrator's is the exception, so that somebody can act while it is down.
    """

    def authenticate(
        self, request: HttpRequest | None, username: str | None = None, password: str | None = None, **kwargs: Any
    ) -> User | None:
        """None leaves it to the local password. Raises ValidationError, which the form shows, while it is down."""
        if not (username and password):
            raise PermissionDenied
        user = User.objects.filter(username=username, is_active=True).first()
        has_way_round = user is not None and user.has_usable_password() and Role.ADMIN in user.roles_today
        if has_way_round and user and user.check_password(password):
            return None
        try:
            entries = directory.find(username)  # for unknown names too: the page must not tell who has an account
            if not entries:
                return None
            if user and len(entries) == 1 and directory.accepts(entries[0], password):
                return user
        except directory.Unavailable as error:
            logger.error("the LDAP directory is unavailable (%s)", error)
            if has_way_round:  # a password was tried, and must count towards the lockout; nobody else's was
                user_login_failed.send(sender=__name__, credentials={"username": username}, request=request)
            raise ValidationError(DOWN, code="directory_down") from error
        raise PermissionDenied

    def get_user(self, user_id: Any) -> Any:
        """As for a local password."""
        return get_backends()[-1].get_user(user_id)
