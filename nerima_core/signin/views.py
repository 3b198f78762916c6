"""ログインのページ: read the request, ask the services, answer. The pages of the second factor are django-allauth's."""

from contextlib import suppress
from typing import Any

from allauth.account.utils import perform_login
from allauth.mfa.models import Authenticator
from django.conf import settings
from django.contrib import messages
from django.contrib.auth import views as auth
from django.core.exceptions import BadRequest
from django.db import DatabaseError, transaction
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, render
from django.utils import timezone
from django.views.decorators.cache import cache_control, never_cache

from nerima_core.common import municipality
from nerima_core.common.templatetags.ui import moment_text
from nerima_core.common.views import htmx_redirect, render_form
from nerima_core.organization.errors import LastAdministrator
from nerima_core.organization.forms import LoginForm, PasswordForm
from nerima_core.organization.models import User
from nerima_core.signin import buffering, keeping, methods, presenting, services
from nerima_core.signin.demo import demo_tour
from nerima_core.signin.forms import RestoreForm, SignInForm
from nerima_core.signin.ldap.backend import LDAP_BACKEND


class LoginView(auth.LoginView):
    """ログイン: Django's page; who has a second factor is asked for it before they are in."""

    redirect_authenticated_user = True
    authentication_form = SignInForm

    def form_valid(self, form: LoginForm) -> HttpResponse:
        """The password is right; one that the administrator chose is good for this page and no more."""
        if form.get_user().has_first_password and form.get_user().backend != LDAP_BACKEND:
            self.request.session[services.LACKS_OWN] = True
        return perform_login(self.request, form.get_user(), redirect_url=self.get_success_url())

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        """Add whether a form waits for its writer, the ward's directory if it has one, and the demo's accounts."""
        if not municipality.last_read().name:  # no page has read it since this process began
            with suppress(DatabaseError):
                municipality.current()
        directory = settings.OIDC_NAME if settings.OIDC_SERVER else ""
        is_kept = keeping.KEY in self.request.session
        context = {"is_kept": is_kept, "directory": directory, "tour": demo_tour()}
        return super().get_context_data(**kwargs) | context


class ChangePasswordView(auth.RedirectURLMixin, auth.PasswordChangeView):
    """パスワードの変更; who had to do it first comes to the page that they wanted."""

    form_class = PasswordForm
    next_page = "password_change_done"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        """Also whether nothing else is open."""
        return super().get_context_data(**kwargs) | {"is_first": services.lacks_own_password(self.request)}

    def form_valid(self, form: PasswordForm) -> HttpResponse:
        """Everything is open now."""
        if services.lacks_own_password(self.request):
            messages.success(
                self.request, "パスワードを変更しました。次回から、新しいパスワードでログインしてください。"
            )
        return super().form_valid(form)


@cache_control(private=True, no_store=True)
def continue_form(request: HttpRequest) -> HttpResponse:
    """書きかけの送信: what was typed when the session ended, to be sent again or thrown away."""
    if request.method == "POST":
        keeping.discard(request)
        messages.info(request, "未送信の入力を破棄しました。")
        return htmx_redirect(request, "home")
    return render(request, "signin/continue_form.html", {"kept": keeping.kept(request)})


@never_cache
def form_buffer(request: HttpRequest) -> HttpResponse:
    """画面の書きかけ of `?form=`, for scripts. GET: those that are kept. POST: keeps `typed`, or forgets for none."""
    user, now, address = request.user, timezone.now(), request.GET.get("form", "")
    if request.method != "POST":
        found = buffering.find(user, address, now=now)
        kept = [{"opening": one.opening, "typed": one.typed, "at": moment_text(one.saved_at)} for one in found]
        return JsonResponse({"kept": kept})
    opening = request.POST.get(buffering.FIELD, "")
    if not (buffering.is_open_to(user, address) and buffering.OPENING.fullmatch(opening)):
        raise BadRequest(buffering.FIELD)
    if typed := request.POST.get("typed"):
        buffering.keep(user, address, opening, typed, at=now)
    else:
        buffering.forget(user, opening)
    return HttpResponse(status=204)


def sign_in_settings(request: HttpRequest) -> HttpResponse:
    """ログインの設定: the second factor, where one is signed in, the last times."""
    factors = Authenticator.objects.filter(user=request.user).order_by("pk")
    context = {
        "lacks": request.session.get(services.LACKS, False),
        "totp": next((one for one in factors if one.type == Authenticator.Type.TOTP), None),
        "passkeys": [one for one in factors if one.type == Authenticator.Type.WEBAUTHN],
        "has_codes": any(one.type == Authenticator.Type.RECOVERY_CODES for one in factors),
        "places": presenting.places(request),
        "sign_ins": presenting.sign_ins(request.user),
        "idle_minutes": settings.SESSION_IDLE_SECONDS // 60,
        "is_kept": keeping.kept(request) is not None,
    }
    return render(request, "signin/settings.html", context)


def end_sessions(request: HttpRequest) -> HttpResponse:
    """ほかの端末のログアウト; whom a new sign-in leads here finds the settings."""
    if request.method != "POST":
        return sign_in_settings(request)
    count = services.end_other_sessions(request)
    messages.success(request, f"他の端末{count}台からログアウトしました。" if count else "他の端末はありません。")
    return htmx_redirect(request, "mfa_index")


def restore_sign_in(request: HttpRequest, pk: int) -> HttpResponse:
    """ログインの回復."""
    user = get_object_or_404(User, pk=pk)
    form = RestoreForm(request.POST if request.method == "POST" else None, user=user)
    if form.is_valid():
        try:
            return _restore(request, user, form.cleaned_data)
        except LastAdministrator as refusal:
            form.add_error("hand_to_directory", str(refusal))
    context = {"form": form, "person": user, "directory_note": presenting.directory_note(user)}
    return render_form(request, "signin/restore.html", context, invalid=form.is_bound)


def _restore(request: HttpRequest, user: User, chosen: dict[str, Any]) -> HttpResponse:
    by = {"actor": request.user, "reason": chosen["reason"]}
    with transaction.atomic():
        requested = [services.restore_sign_in(user, forget_factors=chosen["forget_factors"], **by)]
        if chosen.get("make_local"):
            requested.append(methods.make_local(user, **by))
        if chosen.get("hand_to_directory"):
            methods.hand_to_directory(user, **by)
    if waiting := "と".join(change.summary for change in requested if change):
        messages.warning(request, f"停止を解除しました。{waiting}は、他の管理者の承認後に行われます。")
    else:
        user.refresh_from_db()
        messages.success(request, f"{user.name}さんのログインの停止を解除しました。{presenting.way_in(user)}")
    return htmx_redirect(request, "people_list")
