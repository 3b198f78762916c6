"""The setting SOCIALACCOUNT_ADAPTER: who comes from the ward's directory (OpenID Connect) is a user of the office."""

import logging
from collections.abc import Callable
from functools import partial, wraps
from typing import Any, NoReturn

from allauth.account.utils import perform_login
from allauth.core.exceptions import ImmediateHttpResponse
from allauth.socialaccount.adapter import DefaultSocialAccountAdapter
from django.conf import settings
from django.contrib.auth import logout
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from requests import Session

from nerima_core.signin import keeping, methods, names

logger = logging.getLogger("signin.directory")

_USUAL_CLAIMS = ("preferred_username", "upn")  # AD FS has only the second


class DirectoryAdapter(DefaultSocialAccountAdapter):
    """The directory says who somebody is; whether they may come in, and what they may do, is said here."""

    def pre_social_login(self, request: HttpRequest, sociallogin: Any) -> NoReturn:
        """Sign the user in whose name the directory gives; none of its claims is stored."""
        name = _username(request, sociallogin.account.extra_data)
        short = names.without_domain(name)
        users = names.users_named(name) or (names.users_named(short) if short else [])
        if len(users) != 1:
            context = {
                "name": name,
                "ambiguity": names.AMBIGUOUS if users else "",
                "has_other_domain": "@" in name and not short,
            }
            raise ImmediateHttpResponse(render(request, "signin/unknown.html", context, status=403))
        (user,) = users
        methods.record_openid_sign_in(user)
        if request.user.is_authenticated:
            _end_session(request)
        raise ImmediateHttpResponse(perform_login(request, user, redirect_url=sociallogin.get_redirect_url(request)))

    def on_authentication_error(self, request: HttpRequest, provider: Any, **kwargs: Any) -> NoReturn:
        """Cancelled or refused there, or the directory does not answer."""
        if error := kwargs.get("exception"):
            reason = f"{error} {error.__cause__ or ''}"
        else:
            reason = f"{request.GET.get('error', 'unknown state')} {request.GET.get('error_description', '')}"
        raise ImmediateHttpResponse(_failed(request, reason))

    def get_requests_session(self) -> Session:
        """With the ward's own certificate authority. On the session, REQUESTS_CA_BUNDLE would overrule it."""
        session = super().get_requests_session()
        session.request = partial(session.request, verify=settings.OIDC_CA_FILE or True)
        return session


def _end_session(request: HttpRequest) -> None:
    """A repeated sign-in starts anew, so that the second factor is asked too: the provider may have asked nothing."""
    unsent_form = request.session.get(keeping.KEY)
    logout(request)
    if unsent_form:
        request.session[keeping.KEY] = unsent_form


def _username(request: HttpRequest, response: dict[str, Any]) -> str:
    """From UserInfo, or from the ID token, whose issuer, audience and expiry django-allauth has validated."""
    info, token = response.get("userinfo", {}), response.get("id_token", {})
    if token and "userinfo" in response and info.get("sub") != token.get("sub"):
        raise ImmediateHttpResponse(_failed(request, "UserInfo and the ID token differ in sub", is_unusable=True))
    wanted = _USUAL_CLAIMS if _USUAL_CLAIMS[0] == settings.OIDC_USERNAME_CLAIM else [settings.OIDC_USERNAME_CLAIM]
    for name in (claims.get(claim) for claim in wanted for claims in (info, token)):
        if name and isinstance(name, str):
            return name
    reason = f"OIDC_USERNAME_CLAIM ({settings.OIDC_USERNAME_CLAIM}) is not among {', '.join(sorted(info | token))}"
    raise ImmediateHttpResponse(_failed(request, reason, is_unusable=True))


def with_failure_page(view: Callable[..., HttpResponse]) -> Callable[..., HttpResponse]:
    """django-allauth reads the directory's configuration outside of its own error handling."""

    @wraps(view)
    def guarded(request: HttpRequest, **kwargs: Any) -> HttpResponse:
        try:
            return view(request, **kwargs)
        except (OSError, KeyError) as error:  # those of requests, a missing CA file; JSON that is no configuration
            return _failed(request, f"the directory is unavailable ({type(error).__name__}) {error}")

    return guarded


def _failed(request: HttpRequest, reason: str, *, is_unusable: bool = False) -> HttpResponse:
    logger.warning("sign-in by the directory failed: %r", reason.strip()[:600])  # %r: anybody can send these words
    return render(request, "signin/directory_failed.html", {"is_unusable": is_unusable}, status=403)
