"""Cancels a duplicate report of an incident, and adds its departments to the report that remains."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from incidents.cases.services.reporting import cancel_incident, edit_incident
from incidents.cases.sharing import Shared
from incidents.models import Incident, IncidentStatus
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.services import tell
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Role


@transaction.atomic
def cancel_report(incident: Incident, *, remaining: Incident | None, reason: str, on: date, actor: Actor) -> Incident:
    """Cancel the incident as a duplicate of `remaining`, or as not being an incident if `remaining` is None.

    A duplicate's departments are added to `remaining` and notified. Raises ValidationError.
    """
    if remaining is None:
        return cancel_incident(incident, reason=reason, actor=actor)
    remaining = lock_and_authorize(remaining, actor, "view_incident")
    if remaining == incident or remaining.status not in (IncidentStatus.OPEN, IncidentStatus.CLOSED):
        raise ValidationError({"remaining": "残す事故は、受付済みの他の事故から選択してください。"})
    name = f"事故{remaining.receipt_number}"
    reason = f"{reason}\n{name}と二重の報告"
    incident = cancel_incident(incident, reason=reason, is_duplicate=True, actor=actor)
    _add_departments(remaining, incident, on, actor)
    departments = [share.department for share in incident.departments.filter(is_removed=False) if share.department]
    staff = [user for department in departments for user in holders([Role.CLERK, Role.HEAD], on, department)]
    for user in dict.fromkeys(staff):
        if user != actor:
            page = remaining if rules.may_on(user, "view_incident", remaining) else incident
            tell(user, mailable(f"二重の報告のため、{name}にまとめました。"), page.get_absolute_url())
    return incident


def _shares(incident: Incident) -> dict[str, Shared]:
    return {share.name: Shared(share.name, share.part) for share in incident.departments.filter(is_removed=False)}


def _add_departments(remaining: Incident, duplicate: Incident, on: date, actor: Actor) -> None:
    present = _shares(remaining)
    added = [share for name, share in _shares(duplicate).items() if name not in present]
    if not added:
        return
    if remaining.status == IncidentStatus.CLOSED:
        raise ValidationError({"remaining": "所管を追加するため、先に残す事故で「終了の取消し」を行ってください。"})
    edit_incident(
        remaining,
        values={},
        departments=[*present.values(), *added],
        reason="二重の報告をまとめたため",
        lock=remaining.lock,
        on=on,
        actor=actor,
    )
