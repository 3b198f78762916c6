"""Finds the outsourcings in which a partner is or was a subcontractor (再委託先). Sheets store only its name."""

from datetime import date

from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.records.models import OutsourcingVersion, Partner
from registry.records.partners.names import partner_key
from registry.records.register.current_names import names_of, with_predecessors
from registry.records.register.responsible_departments import with_holders
from registry.records.sheets.kinds import OUTSOURCING

_COLUMNS = (
    "outsourcing", "subject", "activity_name", "partner_name", "valid_from", "valid_to",
)  # fmt: skip


def subcontracted_sheets(partner: Partner, user: User, day: date) -> list[OutsourcingVersion]:
    """Return, of each contract, the last sheet begun by `day` that names the partner as a subcontractor.

    The partner's predecessors count too. Sheets that `user` may not view are left out.
    """
    keys = {partner_key(name) for company in with_predecessors([partner]) for name in names_of(company)}
    begun = OutsourcingVersion.objects.filter(valid_from__lte=day, is_superseded=False).exclude(subcontracts=[])
    latest = {}
    for pk, contract, rows in begun.order_by("valid_from").values_list("pk", "outsourcing", "subcontracts"):
        if any(partner_key(row["name"]) in keys for row in rows):
            latest[contract] = pk
    sheets = with_holders(OutsourcingVersion.objects.filter(pk__in=list(latest.values())).only(*_COLUMNS), day)
    return list(rules.permitted(sheets, user, OUTSOURCING.view_page).order_by("-valid_from", "pk"))
