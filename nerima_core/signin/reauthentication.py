"""The page that makes users confirm their identity before they change a second factor."""

from urllib.parse import urlencode

from allauth.account import views
from django.conf import settings
from django.urls import reverse

from nerima_core.organization.models import SignInMethod


class ReauthenticateView(views.ReauthenticateView):
    """A reauthentication page that prompts for the password, links to a new OpenID Connect sign-in, or does both."""

    def get_context_data(self, **kwargs: object) -> dict[str, object]:
        user = self.request.user
        context: dict[str, object] = super().get_context_data(**kwargs)
        has_local_password = user.uses_local_password and user.has_usable_password()
        context["asks_password"] = (
            has_local_password or user.sign_in_method == SignInMethod.LDAP or not settings.OIDC_SERVER
        )
        if settings.OIDC_SERVER:
            # A link, because the CSP stops a submitted form that is redirected to another site.
            query = urlencode({"auth_params": "prompt=login", "next": self.get_next_url() or reverse("mfa_index")})
            context["provider_url"] = f"{reverse('openid_connect_login', args=['directory'])}?{query}"
            context["provider_name"] = settings.OIDC_NAME
        return context
