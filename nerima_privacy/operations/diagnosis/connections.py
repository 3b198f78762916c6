"""Checks the other machines that the settings name: the proxy, the LDAP directory and the OpenID Connect provider."""

import ssl
from collections.abc import Iterator
from contextlib import closing, suppress
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from urllib.parse import urlsplit

from allauth.socialaccount.adapter import get_adapter
from django.conf import settings
from django.db.models import F
from django.urls import reverse

from nerima_core.organization.models import User
from nerima_core.signin import names
from nerima_core.signin.ldap import directory
from nerima_privacy.operations.diagnosis import causes, ldap_causes
from nerima_privacy.operations.diagnosis.findings import Finding, first_line, warning
from nerima_privacy.operations.diagnosis.machine import is_production

TIMEOUT = 10  # seconds
_NAMES_ASKED = 200  # most usernames in one LDAP filter
_BASE_DN = "LDAP_BASE_DN、LDAP_USERNAME_ATTRIBUTE と、LDAP_BIND_DN の読取りの権限を確認してください。"
_DISCOVERED = ("issuer", "authorization_endpoint", "token_endpoint", "userinfo_endpoint", "jwks_uri")
_LOOP = "プロキシが X-Forwarded-Proto を送り、PROXY_SSL_HEADER がその名前になっているか確認してください。"
_STATUSES: dict[int, str] = {
    HTTPStatus.MOVED_PERMANENTLY: f"転送が繰り返されます。{_LOOP}",
    HTTPStatus.BAD_REQUEST: "プロキシが Host を渡し、ALLOWED_HOSTS にその名前があるか確認してください。",
}


def check_proxy() -> Iterator[Finding]:
    """Check the reverse proxy in production: the header settings, and a real request for the sign-in page."""
    if not is_production():
        return
    if settings.SECURE_SSL_REDIRECT and not settings.SECURE_PROXY_SSL_HEADER:
        yield Finding("PROXY_SSL_HEADER が未設定のため、転送が繰り返されます。X-Forwarded-Proto を設定してください。")
    if not settings.ALLAUTH_TRUSTED_PROXY_COUNT:
        yield warning("PROXIES が 0 のため、全員がプロキシのアドレスで記録されます。プロキシの台数を設定してください。")
    if settings.SITE_ADDRESS:
        yield from _sign_in_page(settings.SITE_ADDRESS)
    else:
        yield warning(
            "SITE_ADDRESS が未設定のため、接続の確認とメールのリンクがありません。https://… を設定してください。"
        )


def _sign_in_page(address: str) -> Iterator[Finding]:
    url = urlsplit(address)
    try:
        with closing(
            (HTTPSConnection if url.scheme == "https" else HTTPConnection)(url.netloc, timeout=TIMEOUT)
        ) as site:
            site.request("GET", reverse("login"))
            status = site.getresponse().status
    except ssl.SSLCertVerificationError as error:
        remedy = causes.strict_remedy(error, "名前、期限、認証局を確認してください。")
        yield warning(f"{address} の証明書を確認できません（{error.verify_message}）。{remedy}")
    except (OSError, HTTPException) as error:
        yield warning(
            f"{address} に、ここから接続できません（{first_line(error)}）。nginx と名前解決を確認してください。"
        )
    else:
        if status != HTTPStatus.OK:
            remedy = _STATUSES.get(status, "サービスが起動しているか、プロキシの転送先が正しいか確認してください。")
            yield Finding(f"{address} の応答が {status} です。{remedy}")


def check_directory() -> Iterator[Finding]:
    """Check the LDAP settings, and search each LDAP server with the application's own account."""
    if faults := directory.setting_errors():
        yield from map(Finding, faults)
        return
    if settings.LDAP_SERVER and (fault := causes.ca_file_error("LDAP_CA_FILE")):
        yield Finding(fault)
        return
    answers, failures = [], []
    for url in settings.LDAP_SERVER:
        try:
            answers.append(directory.has_accounts(url=url))
        except directory.Unavailable as error:
            failures.append(f"ディレクトリー（{url}）を利用できません。{ldap_causes.cause_of(url, error)}")
    yield from (Finding(failure, is_warning=bool(answers)) for failure in failures)
    if not all(answers):
        yield Finding(f"LDAP_BASE_DN（{settings.LDAP_BASE_DN}）の下に、利用者が見つかりません。{_BASE_DN}")


def check_openid_connect() -> Iterator[Finding]:
    """Check the OpenID Connect settings by fetching the discovery document, as a sign-in does.

    The client secret is not verified, because only a real sign-in can do that.
    """
    if not settings.OIDC_SERVER:
        return
    if fault := causes.ca_file_error("OIDC_CA_FILE"):
        yield Finding(fault)
        return
    provider = get_adapter().get_provider(None, "directory")
    if not (provider.app.client_id and provider.app.secret):
        yield warning("OIDC_CLIENT_ID または OIDC_SECRET が未設定です。認証基盤に登録した値を設定してください。")
    try:
        with get_adapter().get_requests_session() as session:
            response = session.get(provider.server_url)
        response.raise_for_status()
        document = response.json()
    except OSError as error:  # requests' exceptions, including its JSON error, subclass OSError
        remedy = "OIDC_SERVER と、独自の認証局の場合は OIDC_CA_FILE を確認してください。"
        yield Finding(
            f"{provider.server_url} を取得できません（{first_line(error)}）。{causes.strict_remedy(error, remedy)}"
        )
        return
    if missing := [key for key in _DISCOVERED if not isinstance(document, dict) or key not in document]:
        yield Finding(f"{provider.server_url} に {'、'.join(missing)} がありません。OIDC_SERVER を確認してください。")
    elif "{tenantid}" in document["issuer"]:
        yield Finding("OIDC_SERVER が、複数のテナントに共通の URL です。自組織のテナント ID の URL にしてください。")


def check_usernames() -> Iterator[Finding]:
    """Report usernames that differ only in case, and warn if LDAP knows none of the recently active users."""
    for group in names.ambiguous_names():
        yield Finding(
            f"利用者名「{'」と「'.join(group)}」は、大文字と小文字だけが異なるため、認証基盤からはログインできません。"
            "マスタ管理で、一方の利用者名を変更するか、無効にしてください。",
            is_warning=not (settings.LDAP_SERVER or settings.OIDC_SERVER),
        )
    users = User.objects.filter(is_active=True).order_by(F("last_login").desc(nulls_last=True))
    with suppress(directory.Unavailable):  # `check_directory` reports it
        if settings.LDAP_SERVER and not directory.has_accounts([user.username for user in users[:_NAMES_ASKED]]):
            yield warning(f"このシステムの利用者が、ディレクトリーに見つかりません。登録済みであれば、{_BASE_DN}")
