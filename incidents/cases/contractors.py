"""Finds which company an incident belongs to, when its outsourcing contract has had several over time."""

from collections.abc import Iterable, Sequence

from django.core.exceptions import ValidationError
from django.db.models import Q
from django.utils import timezone

from incidents.models import ActorKind, Incident
from incidents.models.choices import SubcontractConsent
from registry.records.models import OutsourcingVersion, Partner
from registry.records.partners.names import is_same_name, partner_key, partner_named
from registry.records.partners.periods import CompanyPeriod, company_periods, period_containing, period_on, periods_of
from registry.records.register.companies import Company
from registry.records.register.current_names import names_of
from registry.records.register.responsible_departments import holder_on
from registry.records.sheets.kinds import OUTSOURCING


def period_of_incident(incident: Incident, periods: Sequence[CompanyPeriod]) -> CompanyPeriod | None:
    """Return the one of an outsourcing's `periods`, each with one contractor, that the incident belongs to; or None.

    If no company was chosen, the period is found by the incident's partner and then by its date.
    """
    if incident.contract_version_id:
        return period_containing(periods, incident.contract_version_id)
    named = [period for period in periods if _names_partner(period, incident.partner)]
    return period_on(named or periods, incident.occurred_on.start or incident.filed_on or timezone.localdate())


def contract_of(incident: Incident) -> OutsourcingVersion | None:
    """Return the outsourcing record of the incident's company that was in force when the incident occurred.

    Fall back to that company's latest record. Return None if the incident has no contract.
    """
    if incident.outsourcing_id is None:
        return None
    versions = OutsourcingVersion.objects.filter(outsourcing=incident.outsourcing_id, valid_from__isnull=False)
    period = period_of_incident(incident, periods_of(incident.outsourcing_id))
    if period:
        named = [version for version in period.versions if not version.partner_is_open]
        versions = versions.filter(pk__in=[version.pk for version in named or period.versions])
    elif incident.contract_version:
        return incident.contract_version
    day = incident.occurred_on.start
    return (day and versions.as_of(day).first()) or versions.order_by("valid_from", "pk").last()


def has_unlisted_subcontractor(incident: Incident) -> bool:
    """Return whether the incident happened at a subcontractor that none of its company's outsourcing records lists.

    Return False if the incident has no contract.
    """
    if incident.actor != ActorKind.SUBCONTRACTOR or incident.outsourcing_id is None:
        return False
    versions = OutsourcingVersion.objects.filter(outsourcing=incident.outsourcing_id, valid_from__isnull=False)
    if period := period_of_incident(incident, periods_of(incident.outsourcing_id)):
        versions = versions.filter(pk__in=[version.pk for version in period.versions])
    return not any(_may_be_at(incident, row["name"]) for version in versions for row in version.subcontracts or ())


def owes_consent_check(incident: Incident) -> bool:
    """Return whether the office has yet to find out if the ward had consented to the incident's subcontract."""
    if incident.subcontract_consent:
        return incident.subcontract_consent == SubcontractConsent.OPEN
    return has_unlisted_subcontractor(incident)


def company_at(incident: Incident) -> Partner | str | None:
    """Return the company at which the incident happened, as a partner or by its name, or None if it was at none.

    At a subcontractor, that is the one on the contract's record that the incident's note means, if only one fits.
    """
    if incident.actor == ActorKind.WARD or (incident.partner and incident.actor != ActorKind.SUBCONTRACTOR):
        return incident.partner
    if (sheet := contract_of(incident)) is None:
        return incident.partner
    names = {row["name"] for row in sheet.subcontracts if _may_be_at(incident, row["name"])}
    if len(names) == 1:
        return partner_named(name := names.pop()) or name
    return incident.partner or sheet.partner or (None if sheet.partner_is_open else sheet.partner_name or None)


def _may_be_at(incident: Incident, subcontractor: str) -> bool:
    """Return whether the incident happened at a subcontractor, and its note does not name another than this one."""
    noted = partner_key(incident.actor_note)
    name = partner_key(subcontractor)
    return incident.actor == ActorKind.SUBCONTRACTOR and (noted in name or name in noted)


def require_one_company(incident: Incident) -> None:
    """Raise ValidationError if the incident selects one contractor of its outsourcing but names another as partner.

    An incident at a subcontractor is not checked.
    """
    if not incident.contract_version_id or incident.actor == ActorKind.SUBCONTRACTOR:
        return
    periods = periods_of(incident.outsourcing_id)
    named = [period for period in periods if _names_partner(period, incident.partner)]
    if named and period_of_incident(incident, periods) not in named:
        raise ValidationError({"partner": "選択した委託先と異なります。空欄にするか、委託先を選択し直してください。"})


def without_other_companies(incidents: Iterable[Incident], subject: object) -> list[Incident]:
    """Return the incidents, except those linked to `subject` only through another contractor of the same outsourcing.

    An outsourcing can have several contractors over time. `subject` is an outsourcing record or a company. For anything
    else, all incidents are kept.
    """
    incidents = list(incidents)
    periods = company_periods(incident.outsourcing_id for incident in incidents)
    return [
        incident for incident in incidents if _concerns(incident, subject, periods.get(incident.outsourcing_id or 0))
    ]


def at_contractor_of(record: OutsourcingVersion) -> Q:
    """Return a condition for the incidents at the company of an outsourcing record, under any contract."""
    if record.partner_is_open or not record.partner_name:
        return Q(pk__in=())
    contracts = OutsourcingVersion.objects.filter(partner_name=record.partner_name, valid_from__isnull=False)
    same = Q(partner__name=record.partner_name) | Q(partner=None, outsourcing__in=contracts.values("outsourcing"))
    if record.partner_id:
        same |= Q(partner=record.partner_id)
    return same & Q(actor__in=(ActorKind.CONTRACTOR, ActorKind.OPERATOR))


def may_concern(incident: Incident, record: OutsourcingVersion) -> bool:
    """Return whether one of the incident's departments had the record's contract with its company when it occurred.

    An incident links only one contract. `incident` must meet `at_contractor_of(record)`.
    """
    company = company_at(incident)
    if isinstance(company, str) and not is_same_name(company, record.partner_name):
        return False  # its own contract had another company at that time
    days = {incident.occurred_on.start, incident.occurred_on.end}
    departments = incident.departments.filter(is_removed=False).values("department")
    versions = OutsourcingVersion.objects.filter(outsourcing=record.outsourcing_id, partner_turn=record.partner_turn)
    return any(
        versions.as_of(day).alias(holder=holder_on(day)).filter(holder__in=departments).exists() for day in days if day
    )


def _concerns(incident: Incident, subject: object, periods: Sequence[CompanyPeriod] | None) -> bool:
    period = period_of_incident(incident, periods) if periods else None
    match subject:
        case OutsourcingVersion() if periods:
            return period is period_containing(periods, subject.pk)
        case Company() if incident.partner_id not in subject.partners:
            named = [mention for mention in subject.mentions if mention.kind == OUTSOURCING.code]
            named = [mention for mention in named if mention.record == incident.outsourcing_id]
            return any(
                (mention.is_direct or _may_be_at(incident, mention.name))
                and (not periods or (period and mention.pk in period.keys))
                for mention in named
            )
    return True


def _names_partner(period: CompanyPeriod, partner: Partner | None) -> bool:
    if partner is None:
        return False
    keys = set(map(partner_key, names_of(partner)))
    return any(sheet.partner_id == partner.pk or partner_key(sheet.partner_name) in keys for sheet in period.versions)
