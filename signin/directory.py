"""The setting SOCIALACCOUNT_ADAPTER: who comes from the ward's directory (OpenID Connect) is a user of the office."""

import logging
from collections.abc import Callable
from functools import wraps
from typing import Any, NoReturn

from allauth.account.utils import perform_login
from allauth.core.exceptions import ImmediateHttpResponse
from allauth.socialaccount.adapter import DefaultSocialAccountAdapter
from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from requests import RequestException

from signin import names

logger = logging.getLogger(__name__)


class DirectoryAdapter(DefaultSocialAccountAdapter):
    """The directory says who somebody is; whether they may come in, and what they may do, is said here."""

    def pre_social_login(self, request: HttpRequest, sociallogin: Any) -> NoReturn:
        """Sign the user in whose name the directory gives; nothing of the directory is stored."""
        told = sociallogin.account.get_provider_account().get_user_data()
        name = told.get(settings.OIDC_USERNAME_CLAIM)
        users = names.users_named(name) if isinstance(name, str) else []
        if len(users) != 1:
            context = {"name": name, "ambiguity": names.AMBIGUOUS if users else ""}
            raise ImmediateHttpResponse(render(request, "signin/unknown.html", context, status=403))
        (user,) = users
        raise ImmediateHttpResponse(perform_login(request, user, redirect_url=sociallogin.get_redirect_url(request)))

    def on_authentication_error(self, request: HttpRequest, provider: Any, **kwargs: Any) -> NoReturn:
        """Cancelled there, or the directory does not answer."""
        raise ImmediateHttpResponse(_failed(request))


def with_failure_page(view: Callable[..., HttpResponse]) -> Callable[..., HttpResponse]:
    """django-allauth reads the directory's configuration outside of its own error handling."""

    @wraps(view)
    def guarded(request: HttpRequest, **kwargs: Any) -> HttpResponse:
        try:
            return view(request, **kwargs)
        except (RequestException, KeyError) as error:  # KeyError: JSON that is no such configuration
            logger.warning("the directory is unavailable (%s)", type(error).__name__)
            return _failed(request)

    return guarded


def _failed(request: HttpRequest) -> HttpResponse:
    return render(request, "signin/directory_failed.html", status=403)
