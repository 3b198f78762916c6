"""What holds when contracts go from one company to another."""

from registry.records.contracts.contractor_checks import unmet_checks
from registry.records.contracts.inspections import next_inspections
from registry.records.contracts.services.supervision import company_entries
from registry.records.models import OutsourcingVersion
from registry.records.partners.periods import periods_of
from tests.records.machine.proposal_steps import WINNER


def are_two_companies(name, other):
    """The registered partners may have been renamed or merged, which a winner never is."""
    return name != other and WINNER in name + other


def no_fact_of_one_company_shows_under_another(ward, rows):
    for sheet in rows.outsourcings:
        assert {row["work"] for row in sheet.subcontracts} <= {sheet.partner_name}, sheet.pk
    awarded = {sheet.outsourcing_id for sheet in rows.outsourcings if WINNER in sheet.partner_name}
    for contract in awarded:
        sheets = [sheet for sheet in rows.courses["outsourcing", contract] if not sheet.is_superseded]
        periods = periods_of(contract)
        faults = unmet_checks(sheets)
        for sheet in sheets:
            entries = list(company_entries(sheet, periods))
            names = {*faults[sheet.pk], *(entry.text for entry in entries)}
            assert not any(are_two_companies(name, sheet.partner_name) for name in names), sheet.pk
            if not entries and sheet.in_force(rows.today):
                inspections = next_inspections(OutsourcingVersion.objects.filter(pk=sheet.pk), rows.today)
                assert not any(inspection.last_on for inspection in inspections), sheet.pk
