"""事故の初動: what a department does at once, also before it reports."""

from datetime import date

from common.municipality import current, localize
from incidents.models import Incident, IncidentStatus, ResponsePolicy
from organization.models import Role, User

_STEPS = """情報公開課に電話で連絡する。
課長に口頭で報告する。
誤って受け取った相手がいる場合は、削除または返却を依頼する。
不正アクセス等のおそれがある場合は、端末をネットワークから切り離す。
メール、封筒、ログなどの証拠を、消さずに保管する。"""


def standard_response() -> dict[str, str]:
    """What holds until the municipality has entered its own."""
    return {"telephone": current().telephone, "steps": localize(_STEPS)}


def first_hour(incident: Incident, user: User, day: date) -> ResponsePolicy | None:
    """For its department: until the incident is accepted, and for the rest of the day of the report."""
    is_of_today = incident.status == IncidentStatus.OPEN and incident.filed_on == day
    if not (is_of_today or incident.status == IncidentStatus.REPORTED) or Role.OFFICE in user.roles_today:
        return None
    charges = [one for one in user.assignments_today if one.role in (Role.CLERK, Role.HEAD)]
    if incident.department_id not in user.departments_of(charges):
        return None
    return response_on(day)


def response_on(day: date) -> ResponsePolicy:
    """The municipality's own steps, or the standard ones."""
    return ResponsePolicy.objects.as_of(day).first() or ResponsePolicy(**standard_response())
