"""The settings ACCOUNT_ADAPTER and MFA_ADAPTER: how django-allauth, which checks the second factor, behaves here."""

from time import time
from typing import Any

from allauth.account.adapter import DefaultAccountAdapter
from allauth.account.authentication import get_authentication_records
from allauth.mfa.adapter import DefaultMFAAdapter
from django.conf import settings
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse

from nerima_core.common.templatetags.ui import moment_text
from nerima_core.history import casekeys
from nerima_core.organization.models import User
from nerima_core.signin import keeping, services, visits
from nerima_core.signin.ldap.backend import came_from_directory

LATER = "入力の誤りが続いたため、受付を一時停止しています。15分ほど待ってから、やり直してください。"
FRESH = 10 * 60  # seconds after signing in within which nobody is asked for the password once more


class AccountAdapter(DefaultAccountAdapter):
    """Nobody registers by themselves; who signs in is told when they did so last."""

    error_messages = {
        **DefaultAccountAdapter.error_messages,
        "incorrect_password": "パスワードが正しくありません。",
        "too_many_login_attempts": LATER,
        "rate_limited": LATER,
    }

    def is_open_for_signup(self, request: HttpRequest) -> bool:
        """Never: the administrator makes the accounts."""
        return False

    def is_reauthentication_required(self, *, app: str, **kwargs: Any) -> bool:
        """The password again before a second factor changes, unless it was typed just now."""
        if came_from_directory(self.request):  # django-allauth would honour a stored password only
            records = get_authentication_records(self.request, self.request.user)
            if any(one.get("reauthenticated") and time() - one["at"] < FRESH for one in records):
                return False
        return visits.seconds_since_sign_in(self.request) > FRESH

    def get_reauthentication_methods(self, user: Any) -> list[dict[str, Any]]:
        """A directory can be asked again, though no password is stored here."""
        if came_from_directory(self.request) or settings.OIDC_SERVER:
            return [{"id": "reauthenticate", "description": "パスワード", "url": reverse("account_reauthenticate")}]
        return super().get_reauthentication_methods(user)

    def login(self, request: HttpRequest, user: User) -> None:
        """Also say when this account was used last: somebody else's use shows."""
        last = user.last_login
        super().login(request, user)
        services.note_second_factor(request, user)
        if last is not None:
            messages.info(
                request, f"前回のログインは、{moment_text(last)}です。覚えがないときは、管理者に連絡してください。"
            )

    def post_login(self, request: HttpRequest, user: User, **kwargs: Any) -> HttpResponse:
        """Back to what was being typed when the session ended, else to where the person wanted to go."""
        response = super().post_login(request, user, **kwargs)
        return redirect("continue_form") if keeping.kept(request) else response


class MFAAdapter(DefaultMFAAdapter):
    """Secrets stand in the database under the ward's keys, as the personal data of requesters do."""

    error_messages = {
        **DefaultMFAAdapter.error_messages,
        "incorrect_code": "確認できませんでした。コードは30秒で変わります。表示中のコードを入力してください。",
        "cannot_generate_recovery_codes": "先に、認証アプリまたはパスキーを登録してください。",
    }

    def encrypt(self, text: str) -> str:
        """Under the first of the ward's keys."""
        return casekeys.encrypt(text)

    def decrypt(self, encrypted_text: str) -> str:
        """What `encrypt` was given."""
        return casekeys.decrypt(encrypted_text)

    def get_totp_label(self, user: User) -> str:
        """The name with which one signs in."""
        return user.username

    def generate_authenticator_name(self, user: User, type: Any) -> str:
        """パスキー1, パスキー2 …"""
        return f"パスキー{user.authenticator_set.filter(type=type).count() + 1}"

    def _get_user_identifier(self, user: User) -> str:
        return user.username
