"""The initial response to an incident (初動): what a department does immediately, before it reports."""

from datetime import date

from incidents.models import ResponsePolicy
from nerima_core.common.municipality import current, localize
from nerima_core.organization.models import Role, User

_STEPS = """情報公開課に電話で連絡する。
課長に口頭で報告する。
誤って受け取った相手がいる場合は、削除または返却を依頼する。
不正アクセス等のおそれがある場合は、端末をネットワークから切り離す。
メール、封筒、ログなどの証拠を、消さずに保管する。"""


def standard_response() -> dict[str, str]:
    """Return the default telephone number and initial response steps, used until the municipality enters its own."""
    return {"telephone": current().telephone, "steps": localize(_STEPS)}


def first_hour(user: User, day: date) -> ResponsePolicy | None:
    """Return the initial response policy in force on `day`, or an unsaved default one.

    Return None for the privacy office's staff, because the steps tell the reader to call that office.
    """
    if Role.OFFICE in user.roles_today:
        return None
    return ResponsePolicy.objects.as_of(day).first() or ResponsePolicy(**standard_response())
