"""Records why an audience is not told of a change."""

from dataclasses import asdict
from datetime import date

from django.db import transaction

from history.errors import DomainError, ReasonRequired
from history.writing import Actor
from incidents.audiences.updates import updates_of
from incidents.duties.coverage import coverage_of
from incidents.duties.standing import duties_of
from incidents.models import Incident
from organization import rules
from organization.locks import locked


@transaction.atomic
def waive_update(incident: Incident, *, audience: str, reason: str, lock: int, on: date, actor: Actor) -> Incident:
    """End the task of the update whose key is `audience`. Raises ReasonRequired, StaleEdit, DomainError."""
    incident = locked(incident, actor, "waive_update")
    incident.check_lock(lock)
    if not reason.strip():
        raise ReasonRequired(rules.RULES["waive_update"].label)
    updates = {update.key: update for update in updates_of(incident, duties_of(incident, on))}
    if audience not in updates:
        raise DomainError("この相手には、理由を付けて見送れる変更がありません。「対応の手順」を確認してください。")
    update = updates[audience]
    waiver: dict[str, object] = {"reason": reason.strip(), "values": update.values}
    if update.law and update.last and update.last.paper:
        waiver["report"] = update.last.paper.pk
        waiver["coverage"] = asdict(coverage_of(incident, incident.quantities.all(), ()))
    waivers = (incident.waived_updates or {}) | {audience: waiver}
    return incident.store_as(actor, action="waive_update", reason=reason, waived_updates=waivers)
