"""The contracts that a partner no longer has, and whether it still owes their certificates."""

from datetime import date

from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.activities.misfits import queries
from registry.records.misfits import MissingCertificates
from registry.records.models import OutsourcingVersion, Partner
from registry.records.register.present_names import naming_partners, with_predecessors
from registry.records.sheets.kinds import OUTSOURCING


def past_contracts(partner: Partner, user: User, day: date) -> list[tuple[OutsourcingVersion, bool]]:
    """Return the partner's last sheet of each, newest first, with whether 台帳の点検 asks for its certificate."""
    named = naming_partners(OUTSOURCING, with_predecessors([partner]))
    begun = rules.permitted(named.filter(valid_from__lte=day, is_superseded=False), user, OUTSOURCING.view_page)
    latest = {sheet.outsourcing_id: sheet for sheet in begun.defer(*OUTSOURCING.long_texts).order_by("valid_from")}
    over = [sheet for sheet in latest.values() if not sheet.in_force(day)]
    rule = MissingCertificates(OUTSOURCING)
    found = queries.find([(rule, rule.rows(day).filter(pk__in=[sheet.pk for sheet in over]))], day, user)
    owing = {misfit.row.pk for misfit in found if misfit.dismissal is None}
    return [(sheet, sheet.pk in owing) for sheet in sorted(over, key=lambda sheet: sheet.valid_to, reverse=True)]
