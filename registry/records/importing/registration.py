"""Registers the partner and record tables for import and export."""

from nerima_core.exchange import registers
from registry.records.importing import record_tables
from registry.records.importing.partner_resource import PartnerResource
from registry.records.importing.record_resource import RecordResource

RECORD_RESOURCES: dict[str, type[RecordResource]] = {
    "outsourcings": record_tables.OutsourcingResource,
    "linkages": record_tables.LinkageResource,
    "out_of_purpose_uses": record_tables.OutOfPurposeUseResource,
    "provisions": record_tables.ProvisionResource,
}


def register_resources() -> None:
    """Register the partner and record tables at start-up, in the order in which a municipality imports them."""
    # The table changes names and addresses, and its preview lists the departments' drafts that name a partner.
    registers.register(registers.Register("partners", "相手方", PartnerResource, "partner_list", also="rename_partner"))
    for code, resource in RECORD_RESOURCES.items():
        registers.register(registers.Register(code, resource.kind.short, resource, resource.kind.list_page))
