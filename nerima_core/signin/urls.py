"""ログイン. django-allauth leads to its pages by the names that begin with account_ and mfa_."""

from allauth.mfa.base import views as mfa
from allauth.mfa.recovery_codes import views as codes
from allauth.mfa.totp import views as totp
from allauth.mfa.webauthn import views as passkeys
from allauth.socialaccount.providers.openid_connect import views as directory
from django.contrib.auth import views as auth
from django.urls import path, reverse_lazy

from nerima_core.signin import views
from nerima_core.signin.directory import with_failure_page
from nerima_core.signin.reauthentication import ReauthenticateView

REMOVE_PASSKEY = passkeys.RemoveWebAuthnView.as_view(success_url=reverse_lazy("mfa_index"))

urlpatterns = [
    path("login/", views.LoginView.as_view(), name="login"),
    path("login/", views.LoginView.as_view(), name="account_login"),
    path("login/code/", mfa.authenticate, name="mfa_authenticate"),
    path("login/from/<slug:provider_id>/", with_failure_page(directory.login), name="openid_connect_login"),
    path("login/from/<slug:provider_id>/back/", with_failure_page(directory.callback), name="openid_connect_callback"),
    path("login/continue/", views.continue_form, name="continue_form"),
    path("buffer/", views.form_buffer, name="form_buffer"),
    path("logout/", auth.LogoutView.as_view(), name="logout"),
    path("password/", views.ChangePasswordView.as_view(), name="password_change"),
    path("password/done/", auth.PasswordChangeDoneView.as_view(), name="password_change_done"),
    path("password/again/", ReauthenticateView.as_view(), name="account_reauthenticate"),
    path("sign-in/", views.sign_in_settings, name="mfa_index"),
    path("sign-in/others/end/", views.end_sessions, name="end_sessions"),
    path("sign-in/app/", totp.activate_totp, name="mfa_activate_totp"),
    path("sign-in/app/remove/", totp.deactivate_totp, name="mfa_deactivate_totp"),
    path("sign-in/codes/", codes.view_recovery_codes, name="mfa_view_recovery_codes"),
    path("sign-in/codes/new/", codes.generate_recovery_codes, name="mfa_generate_recovery_codes"),
    path("sign-in/passkeys/new/", passkeys.add_webauthn, name="mfa_add_webauthn"),
    path("sign-in/passkeys/<int:pk>/remove/", REMOVE_PASSKEY, name="mfa_remove_webauthn"),
    path("people/<int:pk>/sign-in/", views.restore_sign_in, name="restore_sign_in"),
]
