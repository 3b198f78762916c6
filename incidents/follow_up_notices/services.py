"""Services that record the facts an audience was given, and the reason for not informing one of a change."""

from dataclasses import asdict, replace
from datetime import date

from django.db import transaction

from incidents.duties.coverage import coverage_of
from incidents.duties.reported_facts import exemption_of
from incidents.duties.standing import duties_of
from incidents.follow_up_notices.snapshots import Snapshot, current_snapshot
from incidents.follow_up_notices.updates import REVIEW, updates_of
from incidents.models import Audience, FactRecord, Incident, Statement, Telling
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize


def record_paper(paper: Statement, *, actor: Actor, action: str = "issue_statement") -> None:
    """Store a `FactRecord` for each of the document's incidents, with its current facts and the explanation version
    used.
    """
    versions = {paper.incident_id: paper.account_version_id} | dict(
        paper.joint.values_list("incident", "account_version")
    )
    for key, version in versions.items():
        incident = Incident.objects.get(pk=key)
        snapshot = current_snapshot(incident)
        if not incident.data_items:  # "under investigation" (調査中) covers none of the items found later
            snapshot = replace(
                snapshot, coverage=replace(snapshot.coverage, item_additions=incident.item_additions - 1)
            )
        if paper.law:
            measures = list(incident.measures.in_use().values_list("text", flat=True))
            snapshot = replace(snapshot, facts={**snapshot.facts, "measures": measures})
        _store(FactRecord(incident=incident, statement=paper, account_version_id=version), snapshot, actor, action)


def record_telling(telling: Telling, *, actor: Actor, action: str) -> None:
    """Store a snapshot of an incident's facts for a call or visit to the affected persons or the press.

    Contacts with anyone else get none. The contact is assumed to convey the facts as of now, and the public explanation
    that was confirmed by its date.
    """
    if telling.audience in (Audience.PERSONS, Audience.PRESS):
        record = FactRecord.objects.filter(telling=telling).first()
        record = record or FactRecord(incident=telling.incident, telling=telling)
        record.account_version = telling.incident.accounts.filter(
            confirmed_on__lte=telling.told_on.end or date.min
        ).last()
        _store(record, current_snapshot(telling.incident), actor, action)


def record_exemption(incident: Incident, *, actor: Actor) -> None:
    record = FactRecord(incident=incident, exemption=exemption_of(incident))
    last = incident.fact_records.filter(exemption__isnull=False).last()
    snapshot = current_snapshot(incident)
    if last is None or (last.exemption, last.coverage) != (record.exemption, asdict(snapshot.coverage)):
        _store(record, snapshot, actor, "exempt_notice")


def _store(record: FactRecord, snapshot: Snapshot, actor: Actor, action: str) -> None:
    record.coverage = asdict(snapshot.coverage)
    record.facts = snapshot.facts
    record.save_as(actor, action=action)


@transaction.atomic
def waive_update(incident: Incident, *, audience: str, reason: str, lock: int, on: date, actor: Actor) -> Incident:
    """Record the reason for not sending the follow-up notice whose key is `audience`, which ends its task.

    Raises ReasonRequired, StaleEdit, DomainError.
    """
    incident = lock_and_authorize(incident, actor, "waive_update")
    incident.check_lock(lock)
    if not reason.strip():
        raise ReasonRequired(rules.RULES["waive_update"].label)
    updates = {
        update.key: update for update in updates_of(incident, duties_of(incident, on)) if update.audience != REVIEW
    }
    if audience not in updates:
        raise DomainError("この相手には、理由を付けて見送れる変更がありません。「対応の手順」を確認してください。")
    update = updates[audience]
    waiver: dict[str, object] = {"reason": reason.strip(), "values": update.values}
    if update.law and update.last and update.last.paper:
        waiver["report"] = update.last.paper.pk
        waiver["coverage"] = asdict(coverage_of(incident, incident.quantities.all(), ()))
    waivers = (incident.waived_updates or {}) | {audience: waiver}
    return incident.store_as(actor, action="waive_update", reason=reason, waived_updates=waivers)
