"""二段階認証の入力らん: django-allauth's forms in the ward's look and words."""

import json
import unicodedata
from typing import Any

from allauth.account.forms import ReauthenticateForm as BaseReauthenticateForm
from allauth.mfa.base.forms import AuthenticateForm
from allauth.mfa.totp.forms import ActivateTOTPForm
from allauth.mfa.webauthn.forms import AddWebAuthnForm
from django import forms
from django.conf import settings
from django.http import QueryDict

from nerima_core.common.forms import ProjectForm, WardFormMixin
from nerima_core.organization.forms import LoginForm
from nerima_core.organization.models import SignInMethod, User
from nerima_core.signin import names
from nerima_core.signin.ldap.backend import REFUSED


class SignInForm(LoginForm):
    """ログイン."""

    def clean_username(self) -> str:
        return names.without_ldap_domain(self.cleaned_data["username"])

    def get_invalid_login_error(self) -> forms.ValidationError:
        """A directory has more reasons to refuse than a wrong password."""
        message = REFUSED if settings.LDAP_SERVER else super().get_invalid_login_error().messages[0]
        if settings.OIDC_SERVER:
            message += (
                f"「{settings.OIDC_NAME}でログイン」を使用したことがある場合は、そのボタンでログインしてください。"
            )
        return forms.ValidationError(message, code="invalid_login")


class _CodeField(forms.CharField):
    """An input method makes full-width digits, and authenticator apps show a space amid them."""

    def to_python(self, value: Any) -> str:
        return "".join(unicodedata.normalize("NFKC", super().to_python(value)).split())


def _code(help_text: str) -> forms.CharField:
    attributes = {"autocomplete": "one-time-code", "inputmode": "numeric"}
    return _CodeField(label="確認コード", max_length=20, widget=forms.TextInput(attributes), help_text=help_text)


class CodeForm(WardFormMixin, AuthenticateForm):
    """二段階認証: the code of the application, or a recovery code."""

    code = _code("認証アプリに表示されている6桁の数字です。端末が手元にないときは、回復コードを入力します。")


class ActivateForm(WardFormMixin, ActivateTOTPForm):
    """認証アプリの登録: the first code proves that the application has the secret."""

    code = _code("読み取った後、認証アプリに表示される6桁の数字です。")


class _Decoder(json.JSONDecoder):
    """As Python's, whose error for a number of thousands of figures Django's field does not expect."""

    def decode(self, text: str, *args: Any) -> Any:
        try:
            return super().decode(text, *args)
        except ValueError as error:
            raise json.JSONDecodeError(str(error), text, 0) from error


class PasskeyForm(WardFormMixin, AddWebAuthnForm):
    """パスキーの登録."""

    credential = forms.JSONField(widget=forms.HiddenInput, decoder=_Decoder)
    name = forms.CharField(label="名前", max_length=60, help_text="例：執務室のパソコン")


class PasswordAgainForm(WardFormMixin, BaseReauthenticateForm):
    """パスワードの確認."""

    password = forms.CharField(label="パスワード", widget=forms.PasswordInput({"autocomplete": "current-password"}))


class RestoreForm(ProjectForm):
    """ログインの回復: the reason, whether the second factor is lost, and who checks the password."""

    forget_factors = forms.BooleanField(
        label="二段階認証の登録を削除する",
        required=False,
        help_text="認証アプリの端末やパスキーを紛失した場合に選択します。ログイン中の端末も、すべてログアウトします。",
    )
    make_local = forms.BooleanField(
        label="このシステムのパスワードに切り替える",
        required=False,
        help_text="以前のパスワードが再び有効になり、認証基盤で無効にされてもログインできます。退職者には使用しないでください。",
    )
    hand_to_directory = forms.BooleanField(
        label="認証基盤でのログインに切り替える",
        required=False,
        help_text="このシステムのパスワードは、使用できなくなります。認証基盤にアカウントがない利用者は、ログインできなくなります。",
    )
    reason = forms.CharField(
        label="理由", widget=forms.Textarea(attrs={"rows": 2, "class": "in-t"}), help_text="例：本人が窓口で申し出た"
    )

    def __init__(self, data: QueryDict | None, *, user: User) -> None:
        super().__init__(data)
        has_directory = settings.LDAP_SERVER or settings.OIDC_SERVER
        is_local = user.sign_in_method == SignInMethod.LOCAL
        if is_local or (user.uses_local_password and not has_directory):
            del self.fields["make_local"]
        if not (is_local and has_directory):
            del self.fields["hand_to_directory"]
