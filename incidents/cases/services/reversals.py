"""Services that undo a mistaken acceptance or cancellation of an incident. It keeps its receipt number (受付番号)."""

from django.db import transaction

from incidents.models import Incident, IncidentStatus
from incidents.models.statements import disposed_incidents
from incidents.statements.joint_releases import statements_about
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization.locks import lock_and_authorize


@transaction.atomic
def undo_incident_acceptance(incident: Incident, *, reason: str, actor: Actor) -> Incident:
    """Undo the incident's acceptance (受付の取消し), returning it to its department.

    Raises DomainError, ReasonRequired.
    """
    incident = lock_and_authorize(incident, actor, "undo_incident_acceptance")
    if incident.filed_on is None:
        raise DomainError("一覧表から取り込んだ事故には、取り消す受付がありません。")
    taken = {
        "書類の作成": statements_about(incident).standing().exists(),
        "横展開の照会": incident.spreads.exists(),
        "本人に通知しない判断": incident.notice_exemption,
        "公表方法の決定": incident.publication,
    }
    if steps := "、".join(label for label, is_taken in taken.items() if is_taken):
        raise DomainError(
            f"受付後の対応（{steps}）があるため、受付は取り消せません。誤りは、事故の編集で訂正してください。"
        )
    return incident.store_as(actor, action="undo_incident_acceptance", reason=reason, status=IncidentStatus.REPORTED)


@transaction.atomic
def undo_incident_cancellation(incident: Incident, *, reason: str, actor: Actor) -> Incident:
    """Restore a cancelled incident to the status it had before. Raises DomainError, ReasonRequired."""
    incident = lock_and_authorize(incident, actor, "undo_incident_cancellation")
    if disposed_incidents().filter(document=incident.pk).exists():
        raise DomainError("この事故の書類は廃棄済みのため、復元できません。改めて報告してください。")
    before = incident.history.exclude(status=IncidentStatus.CANCELLED).order_by("history_id").last()
    incident.status, incident.cancel_reason = before.status if before else IncidentStatus.OPEN, ""
    return incident.store_as(actor, action="undo_incident_cancellation", reason=reason, ended_on=None)
