"""Finds the outsourcings in which a company was a subcontractor (再委託先)."""

from datetime import date
from operator import attrgetter

from nerima_core.organization.models import User
from registry.records.models import OutsourcingVersion
from registry.records.register.companies import Company, PartnerRole
from registry.records.register.flows import visible
from registry.records.register.responsible_departments import with_holders
from registry.records.sheets.kinds import OUTSOURCING

_COLUMNS = ("outsourcing", "subject", "activity_name", "partner_name", "valid_from", "valid_to")


def past_subcontracts(company: Company, user: User, day: date) -> list[OutsourcingVersion]:
    """Return, of each contract, the last sheet that named the company as a subcontractor, if it has ended by `day`."""
    named = (mention for mention in company.mentions if mention.role == PartnerRole.SUBCONTRACTOR)
    begun = (mention for mention in named if mention.valid_from <= day)
    latest = {mention.record: mention for mention in sorted(begun, key=attrgetter("valid_from"))}
    if not (ended := [mention.pk for mention in latest.values() if (mention.valid_to or date.max) <= day]):
        return []
    sheets = visible(OUTSOURCING, user).filter(pk__in=ended).only(*_COLUMNS)
    return list(with_holders(sheets, day).order_by("-valid_from", "pk"))
