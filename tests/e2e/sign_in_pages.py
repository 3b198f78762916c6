"""The pages of signing in, with a second factor of each kind."""

from allauth.mfa.models import Authenticator
from allauth.mfa.recovery_codes.internal.auth import RecoveryCodes

from nerima_core.history import casekeys
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.access_changes import request_factor_removal
from nerima_core.organization.models import Role
from nerima_core.organization.services import add_user, assign
from tests.e2e.drafts import person
from tests.e2e.page import Page


def sign_in():
    """Somebody without a second factor, and somebody with all of them."""
    auditor = person("kansa")
    app = Authenticator(user=auditor, type="totp", data={"secret": casekeys.encrypt("JBSWY3DPEHPK3PXP")})
    passkey = Authenticator(user=auditor, type="webauthn", data={"name": "執務室のパソコン"})
    for factor in (app, passkey):
        factor.save()
    RecoveryCodes.activate(auditor)
    second = add_user(username="kanri2", name="管理者（見本）", password=None, actor=SYSTEM)
    assign(second, auditor.assignments.get().department, Role.ADMIN, actor=SYSTEM)
    for administrator in (person("kanri"), second):
        request_factor_removal(auditor, actor=administrator, reason="端末の紛失")
    without = ["mfa_index", "mfa_activate_totp", "mfa_add_webauthn", "account_reauthenticate", "continue_form"]
    having = ["mfa_index", "mfa_deactivate_totp", "mfa_view_recovery_codes", "mfa_generate_recovery_codes"]
    return [
        *[Page(name, "shuno-tanto") for name in without],
        *[Page(name, "kansa") for name in having],
        Page("mfa_remove_webauthn", "kansa", [passkey.pk]),
        *[Page(name, who) for name in ("access_change_list", "home") for who in ("kanri", "kansa")],
        Page("restore_sign_in", "kanri", [auditor.pk]),
    ]
