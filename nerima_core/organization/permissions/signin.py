"""Rules for sign-in settings and changes of access."""

from nerima_core.organization.permissions import irreversible_actions
from nerima_core.organization.permissions.grants import EDITS, READS, Rule, page, ward
from nerima_core.organization.permissions.irreversible_actions import Cause
from nerima_core.organization.roles import Role

# A user's own sign-in settings. The names that begin with mfa_ are django-allauth's URL names.
SIGN_IN = {
    "mfa_index": page("ログインの設定", only=READS),
    "end_sessions": page("他の端末のログアウト", only=EDITS),
    "mfa_activate_totp": page("認証アプリの登録", only=EDITS),
    "mfa_deactivate_totp": page("認証アプリの登録解除", only=EDITS),
    "mfa_view_recovery_codes": page("回復コード"),
    "mfa_generate_recovery_codes": page("回復コードの再発行", only=EDITS),
    "mfa_add_webauthn": page("パスキーの登録", only=EDITS),
    "mfa_remove_webauthn": page("パスキーの登録解除", only=EDITS),
    "restore_sign_in": Rule(
        "ログインの回復",
        {Role.ADMIN: ward(), Role.SYSTEM: ward()},
        needs_reason=True,
        final=Cause.DESTROYED.because("二段階認証を削除した場合は、本人が改めて登録します。"),
    ),
}

ACCESS_CHANGES = {
    "access_change_list": page("権限の変更の一覧", Role.ADMIN, Role.OFFICE, Role.AUDITOR),
    "view_accesschange": page("権限の変更の閲覧", Role.ADMIN, Role.OFFICE, Role.AUDITOR),
    "change_credentials": Rule(
        "他人のパスワード・二段階認証の変更",
        {Role.ADMIN: ward(), Role.SYSTEM: ward()},
        needs_reason=True,
        final=irreversible_actions.REPLACED,
    ),
    "compare_directory": Rule("認証基盤との照合", {Role.SYSTEM: ward()}, only=EDITS),
    "issue_first_passwords": page("初期パスワードの一括発行", Role.ADMIN, final=irreversible_actions.REPLACED),
    "request_access_change": Rule(
        "権限の変更の申請", {Role.ADMIN: ward()}, needs_reason=True, reverse="reject_access_change"
    ),
    "approve_access_change": Rule(
        "権限の変更の承認",
        {Role.ADMIN: ward("pending")},
        final=Cause.DESTROYED.because("以前のパスワードや二段階認証は復元できません。役割の誤りは、改めて変更します。"),
    ),
    "reject_access_change": Rule(
        "権限の変更の却下・取下げ", {Role.ADMIN: ward("pending")}, reverse="request_access_change"
    ),
}
