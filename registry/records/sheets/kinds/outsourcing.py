"""外部委託: one kind of record (domain §1.8); its number is that of the business."""

from collections.abc import Iterator

from django.db.models import Q

from registry.records.models import Outsourcing, OutsourcingVersion
from registry.records.sheets import fields
from registry.records.sheets.fields import Owner, SheetField
from registry.records.sheets.kinds.base import (
    NAMES,
    Period,
    RecordKind,
    derive_sides,
    missing_period,
    period_of_lines,
    same_partner,
)

CONTRACT_BACKWARDS = "契約期間の末日が、初日より前になっています。"


def _period(record: OutsourcingVersion) -> Period:
    """As written; 「次年度以降も、同様の業務委託を行う」 takes the end away."""
    first, end = period_of_lines(record)
    return first, None if record.continuing_clause.strip() else end


def has_backward_contract(record: OutsourcingVersion) -> bool:
    """Whether the contract ends before it begins."""
    starts, ends = record.contract_from.start, record.contract_to.end
    return bool(starts and ends and ends < starts)


def _contradictions(record: OutsourcingVersion) -> Iterator[str]:
    if has_backward_contract(record):
        yield CONTRACT_BACKWARDS


def _same_pair(record: OutsourcingVersion) -> Q | None:
    """One business may have several outsourcings (617 for 498); the same subject with the same partner is one."""
    pair = same_partner(record)
    return None if pair is None else pair & Q(subject=record.subject.strip())


_FIELDS = (
    *fields.BUSINESS,
    SheetField("subject", Owner.PLAN, cell="subject", question="subject"),
    SheetField("arrangement", Owner.PLAN, cell="contract", question="subject"),
    SheetField("purpose", Owner.PLAN, cell="purpose", question="purpose"),
    SheetField("work", Owner.PLAN, cell="work", question="work"),
    SheetField("partner_name", Owner.COUNTERPART, cell="partner", question="partner"),
    SheetField("partner_address", Owner.COMPANY, cell="partner", question="partner"),
    SheetField("onward_partners", Owner.COMPANY, cell="partner", question="partner", is_folded=True),
    *fields.period_fields("period"),
    SheetField("continuing_clause", Owner.PLAN, cell="period_from", question="period", is_folded=True),
    SheetField("items", Owner.COUNTERPART, cell="items", question="items"),
    SheetField("sensitive_data", Owner.COUNTERPART, cell="", question="categories"),
    SheetField("number_data", Owner.COUNTERPART, cell="", question="categories"),
    SheetField("media", Owner.PLAN, cell="media", question="media_text"),
    SheetField("volume", Owner.COUNTERPART, cell="volume", question="volume"),
    fields.SYSTEM_NAME,
    fields.FLOW_STEPS,
    SheetField("subcontracts", Owner.COMPANY, cell="subcontracts", question="subcontracting", is_folded=True),
    SheetField("contract_number", Owner.COMPANY, cell="contract", question="contract", is_folded=True),
    SheetField("contract_from", Owner.COMPANY, cell="contract", question="contract"),
    SheetField("contract_to", Owner.COMPANY, cell="contract", question="contract"),
    SheetField("contract_renewal", Owner.COUNTERPART, cell="contract", question="contract"),
    SheetField("contract_method", Owner.COMPANY, cell="contract", question="contract", is_folded=True),
    SheetField("clauses_signed_on", Owner.COMPANY, cell="contract", question="contract", is_folded=True),
    SheetField("return_certificate_on", Owner.COMPANY, cell="contract", question="contract", is_folded=True),
    SheetField("protection", Owner.PLAN, cell="protection", question="protection_text"),
    fields.GROUND_DOCUMENTS,
    fields.DISTINCTION,
    fields.RESPONSIBLE,
)

OUTSOURCING = RecordKind(
    code="outsourcing",
    label="外部委託記録票",
    short="外部委託",
    sheet_code="outsourcing-record",
    model=OutsourcingVersion,
    identity="outsourcing",
    identity_model=Outsourcing,
    list_page="outsourcing_list",
    fields=_FIELDS,
    slips=NAMES | {"partner_address", "contract_number", "clauses_signed_on", "return_certificate_on"},
    not_copied=("return_certificate_on",),  # each contractor owes its own
    labels={
        "purpose": "委託理由",
        "partner_name": "委託先の名称",
        "partner_address": "委託先の住所",
        **OutsourcingVersion.TRAIL_LABELS,
    },
    counterpart=("partner_name",),
    required=(
        "department_name",
        "activity_name",
        "subject",
        "purpose",
        "work",
        "partner_name",
        "items",
        "protection",
        "responsible",
    ),
    derive=derive_sides,
    period=_period,
    same_pair=_same_pair,
    also_missing=missing_period,
    contradictions=_contradictions,
    related=("activity", "replaces", "partner"),
    long_texts=(
        "work", "items", "media", "protection", "partner_address", "onward_partners", "flow_steps", "subcontracts",
        "ground_documents", "council_date",
    ),
)  # fmt: skip
