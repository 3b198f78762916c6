"""職員だけの画面: who gets no further.

Who has not signed in, was away too long, has left, or still needs a password of their own or a second factor.
"""

from typing import Any

from django.contrib.auth import logout
from django.contrib.auth.middleware import LoginRequiredMiddleware
from django.contrib.auth.views import redirect_to_login
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect

from nerima_core.signin import buffering, keeping, visits
from nerima_core.signin.ldap import comparison
from nerima_core.signin.services import LACKS, lacks_own_password, note_second_factor

# What is open to a person who signed in with a password that the administrator chose; whose second factor is missing.
CHANGING_PASSWORD = frozenset({"password_change", "logout"})
SETTING_UP = frozenset({"mfa_index", "mfa_activate_totp", "mfa_add_webauthn", "account_reauthenticate", "logout"})


class StaffOnlyMiddleware(LoginRequiredMiddleware):
    """Django's, which asks who looks even on a page that needs no sign-in, and so makes it vary by cookie."""

    def process_view(self, request: HttpRequest, view_func: Any, view_args: Any, view_kwargs: Any) -> Any:
        """The sign-in page for everything that is not marked `login_not_required`."""
        if not getattr(view_func, "login_required", True):
            return None
        if request.user.is_authenticated and (
            visits.is_over(request) or comparison.must_end_session(request, request.user)
        ):
            logout(request)
        if not request.user.is_authenticated:
            return self.handle_no_permission(request, view_func)
        if lacks_own_password(request):
            if request.resolver_match.url_name not in CHANGING_PASSWORD:
                return redirect_to_login(request.get_full_path(), "password_change")
        elif LACKS in request.session:
            note_second_factor(request, request.user)  # it may be there by now
            if LACKS in request.session and request.resolver_match.url_name not in SETTING_UP:
                return redirect("mfa_index")
        request.is_visit = True
        return None

    def handle_no_permission(self, request: HttpRequest, view_func: Any) -> HttpResponse:
        """The sign-in page; a form that was sent is kept. A script is only told, with 401."""
        if request.headers.get("HX-Request"):
            return HttpResponse(status=401)
        keeping.keep(request)
        return super().handle_no_permission(request, view_func)

    def process_response(self, request: HttpRequest, response: HttpResponse) -> HttpResponse:
        """Note that the person was here; no proxy keeps what they were shown, nor does the browser once they sign out.

        Not no-store, unless a view says so: the browser's "back" would then lose what was typed on it.
        """
        if getattr(request, "is_visit", False):
            response.setdefault("Cache-Control", "private, no-cache")
            if request.user.is_authenticated:
                visits.note(request, response)
                # A form that is taken leads on; one that is refused comes back.
                if "Location" in response and buffering.FIELD in request.POST:
                    buffering.forget(request.user, request.POST[buffering.FIELD])
            else:
                response.headers["Clear-Site-Data"] = '"cache"'
        return response
