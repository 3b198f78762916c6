"""事故の報告: a department reports, the office completes, closes, or cancels with a reason; nothing is deleted."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from incidents import occurrence
from incidents.cases.alerts import alert_added_departments, alert_it, alert_office
from incidents.cases.contractors import contract_of, owes_consent_check, require_one_company
from incidents.cases.figure_type import Figure
from incidents.cases.services.items import count_item_change
from incidents.cases.services.measures import edit_measure, edit_measures
from incidents.cases.services.numbering import save_numbered
from incidents.cases.services.rows import count, name_departments
from incidents.cases.sharing import Shared
from incidents.duties.services.tellings import edit_tellings
from incidents.duties.standing import duties_of
from incidents.follow_up_notices.updates import cancellation_updates, paper_updates
from incidents.models import Counted, Incident, IncidentStatus, Recipient, SpreadStatus
from incidents.models.choices import Harm, SubcontractConsent
from incidents.public_explanation.open_investigations import undecided_parts
from incidents.public_explanation.rewording import accept_reworded_fields
from incidents.public_explanation.status import explanation_status
from incidents.publication.publishing import policy_on
from incidents.publication.services.postings import take_down_outdated
from incidents.statements.joint_releases import statements_about
from incidents.timeline.services import move_days
from nerima_core.common.wareki import BLANK, PartialDate
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Department
from registry.records.partners.names import partner_named

EDITABLE = (
    "title", "kind", "occurred_on", "noticed_on", "department_knew_on", "office_knew_on", "reported_on",
    "channel", "recipient", "summary", "cause_code", "cause", "cause_certainty", "actor", "actor_note", "partner",
    "data_items", "has_special_care", "has_my_number", "is_encrypted", "identifiability", "loss_record_kept",
    "recovery", "secondary_damage", "secondary_damage_note", "activity", "personal_file", "outsourcing", "provision",
    "risks_property", "is_wrongful", "leakage", "loss", "damage", "recovery_note", "finder", "media", "remarks",
    "contract_version", "payment_means", "receivers",
)  # fmt: skip


@transaction.atomic
def report_incident(
    *,
    department: Department,
    values: Mapping[str, Any],
    figures: Sequence[Figure],
    on: date,
    actor: Actor,
    handled: Sequence[Figure] = (),
    source_note: str = "",
    accept: bool = False,
    telling: Mapping[str, Any] | None = None,
) -> Incident:
    """事故の報告 by a department, which is the first of its 所管; the office is told of its kind and size.

    `values` of EDITABLE; `figures`: what was affected, `handled`: what was at hand; `on`: today; `accept`: the office
    that reports takes it over in the same step; `telling`: how the persons were told already, as `edit_tellings`
    takes it. Raises ValidationError (days in the wrong order or to come).
    """
    rules.require(actor, "report_incident", department)
    columns = {"has_private_note": True, **values}
    incident = Incident(department=department, token=uuid4(), filed_on=on, source_note=source_note, **columns)
    _fill_in(incident)
    _check(incident, on)
    incident.save_as(actor, action="report_incident")
    name_departments(incident, [Shared(department.name)], actor, "report_incident", own=department)
    count(incident, figures, Counted.AFFECTED, actor, "report_incident")
    count(incident, handled, Counted.HANDLED, actor, "report_incident")
    if telling:
        edit_tellings(incident, values=telling, on=on, actor=actor)
    alert_office(incident, on, actor, is_accepted=accept)
    return accept_incident(incident, actor=actor) if accept else incident


@transaction.atomic
def edit_incident(
    incident: Incident,
    *,
    values: Mapping[str, Any],
    lock: int,
    on: date,
    actor: Actor,
    figures: Sequence[Figure] | None = None,
    departments: Sequence[Shared] | None = None,
    handled: Sequence[Figure] | None = None,
    reason: str = "",
    item_change: str = "",
    moved_days: Sequence[tuple[PartialDate, PartialDate]] = (),
    is_rewording: bool = False,
) -> Incident:
    """事故の編集: `values` of EDITABLE; `departments` (in order), `figures` and `handled` stay where they are None.

    `on`: today. `item_change` is the ItemChange that changed items need, and `moved_days` is as `move_days` takes it.
    `is_rewording` says that the texts changed only in wording. Outsiders read only the account, so nothing changes for
    them. Raises StaleEdit, ValidationError (days in the wrong order or to come).
    """
    incident = lock_and_authorize(incident, actor, "edit_incident")
    incident.check_lock(lock)
    was_attack = incident.is_attack
    items_before = incident.data_items
    if is_rewording:
        accept_reworded_fields(incident, values, actor=actor, action="edit_incident")
    _set_values(incident, values)
    count_item_change(incident, items_before, item_change)
    _fill_in(incident)
    _check(incident, on)
    if moved_days:
        move_days(incident, moved_days, actor)
    if departments is not None:
        known = {incident.department_id, *(row.department_id for row in incident.departments.filter(is_removed=False))}
        shares = name_departments(incident, departments, actor, "edit_incident", reason, own=incident.department)
        alert_added_departments(incident, [row for row in shares if row.department_id not in known], on, actor)
    if figures is not None:
        count(incident, figures, Counted.AFFECTED, actor, "edit_incident", reason)
    if handled is not None:
        count(incident, handled, Counted.HANDLED, actor, "edit_incident", reason)
    if incident.is_attack and not was_attack:
        alert_it(incident, on, [actor])
    return incident.save_as(actor, action="edit_incident", reason=reason)


@transaction.atomic
def accept_incident(incident: Incident, *, actor: Actor) -> Incident:
    """事故の受付: the office takes the case over from its department."""
    incident = lock_and_authorize(incident, actor, "accept_incident")
    incident.status = IncidentStatus.OPEN
    incident.full_clean()
    return save_numbered(incident, actor, "accept_incident")


@transaction.atomic
def close_incident(
    incident: Incident,
    *,
    on: date,
    actor: Actor,
    measures: str = "",
    due_on: date | None = None,
    reason: str = "",
    done_on: date | None = None,
) -> Incident:
    """事故の終了 with further `measures`, one a line, or the `reason` for none. `due_on`: for those without a day.

    With `done_on` those are done and get no 期限; it says nothing of what is done in place of the notice.
    Raises DomainError while the cause, a figure or a department is missing, a head of the law is not answered, a report
    is owed, or the persons are neither told nor is that excused.
    """
    incident = lock_and_authorize(incident, actor, "close_incident")
    duties = duties_of(incident, on)
    missing = missing_facts(
        incident,
        has_figures=incident.quantities.filter(is_removed=False, counted=Counted.AFFECTED).exists(),
        has_departments=incident.departments.filter(is_removed=False).exists(),
    )
    missing += duties.open_points
    if missing:
        raise DomainError(f"終了するには、つぎの項目が必要です：{'、'.join(missing)}")
    for line in filter(str.strip, measures.splitlines()):
        days = {"done_on": done_on} if done_on else {"due_on": due_on}
        edit_measures(incident, values={"text": line.strip(), **days}, on=on, actor=actor)
    if done_on:
        for row in incident.measures.in_use().filter(due_on=None, done_on=None):
            edit_measure(row, values={"done_on": done_on}, on=on, actor=actor)
    for row in incident.measures.filter(is_removed=False, due_on=None, done_on=None) if due_on else ():
        row.store_as(actor, action="edit_measure", due_on=due_on)
    under_investigation = undecided_parts(incident, explanation_status(incident), on)
    incident.owes_updates = bool(under_investigation or paper_updates(incident, duties))
    incident.status, incident.closed_under = IncidentStatus.CLOSED, ",".join(duties.scope.laws)
    if owes_consent_check(incident):
        incident.subcontract_consent = SubcontractConsent.OPEN
    incident.owes_publication = not incident.publication and policy_on(on) is not None
    return incident.store_as(actor, action="close_incident", reason=reason, ended_on=on)


def missing_facts(incident: Incident, *, has_figures: bool, has_departments: bool) -> list[str]:
    """The labels of what the yearly table prints and the case lacks; it is not closed without them."""
    facts = {"原因": bool(incident.cause), "件数・人数": has_figures, "所管": has_departments}
    return [label for label, is_there in facts.items() if not is_there]


@transaction.atomic
def reopen_incident(incident: Incident, *, reason: str, actor: Actor) -> Incident:
    """終了の取消し: something more became known. Raises ReasonRequired."""
    incident = lock_and_authorize(incident, actor, "reopen_incident")
    incident.status, incident.closed_under, incident.ended_on = IncidentStatus.OPEN, "", None
    return incident.store_as(actor, action="reopen_incident", reason=reason)


@transaction.atomic
def cancel_incident(incident: Incident, *, reason: str, actor: Actor, is_duplicate: bool = False) -> Incident:
    """事故の取消: it was none; the row stays with its reason. Raises ReasonRequired, DomainError."""
    incident = lock_and_authorize(incident, actor, "cancel_incident")
    if not reason.strip():
        raise ReasonRequired(rules.RULES["cancel_incident"].label)
    if incident.spreads.filter(status=SpreadStatus.OPEN).exists():
        raise DomainError("横展開の照会が回答待ちです。先に照会を締め切ってから、事故を取り消してください。")
    incident.status, incident.cancel_reason, incident.ended_on = IncidentStatus.CANCELLED, reason, timezone.localdate()
    # What was told of a duplicate stays true.
    incident.owes_updates = not is_duplicate and any(cancellation_updates(incident))
    take_down_outdated(statements_about(incident), reason="事故の取消し", actor=actor)
    return incident.store_as(actor, action="cancel_incident", reason=reason)


def _set_values(incident: Incident, values: Mapping[str, Any]) -> None:
    if any(values[name] != getattr(incident, name) for name in values.keys() & {"outsourcing", "contract_version"}):
        # What the former contract filled in goes with it.
        former = _of_contract(incident)
        values = {name: None if former.get(name) == value else value for name, value in values.items()}
    for name in EDITABLE:
        if name in values:
            setattr(incident, name, values[name])


def _of_contract(incident: Incident) -> dict[str, Any]:
    if (version := contract_of(incident)) is None:
        return {}
    return {"partner": version.partner or partner_named(version.partner_name), "activity": version.activity}


def _fill_in(incident: Incident) -> None:
    """What follows from other facts. A 不明 date counts in the fiscal year of its discovery, else its report."""
    if incident.contract_version and incident.contract_version.outsourcing_id != incident.outsourcing_id:
        incident.contract_version = None
    for name, value in _of_contract(incident).items():
        setattr(incident, name, getattr(incident, name) or value)
    if incident.is_wrongful is None and incident.kind_id and incident.is_attack:
        incident.is_wrongful = True
    if incident.recipient == Recipient.NOBODY and not incident.leakage:
        incident.leakage = Harm.NO
    found_on = incident.first_known_on or (PartialDate.of(incident.filed_on) if incident.filed_on else BLANK)
    incident.occurred_on = occurrence.counted_from(incident.occurred_on, found_on)


def _check(incident: Incident, on: date) -> None:
    """Raise ValidationError for what the table refuses, and for days after `on`: nobody knows them yet."""
    days = [(name, getattr(incident, name)) for name in EDITABLE if name.endswith("_on")]
    if coming := {name: day for name, day in days if occurrence.is_after(day, on)}:
        raise ValidationError({name: occurrence.not_yet_message(day, on) for name, day in coming.items()})
    require_one_company(incident)
    incident.full_clean()
