"""外部提供: one kind of record; no source shows its form, its fields mirror 第3号様式 (domain §1.6)."""

from collections.abc import Iterator

from registry.records.models import ActGround, CriterionScope, Provision, ProvisionVersion
from registry.records.models.grounds import MEDICAL_PROVISION, AssemblyGround, NumberGround
from registry.records.sheets import fields
from registry.records.sheets.fields import Owner, SheetField
from registry.records.sheets.kinds.base import (
    NAMES,
    Period,
    RecordKind,
    applied_outside,
    derive_sides,
    from_applied_day,
    missing_period_or_grounds,
    same_partner,
)
from registry.records.sheets.regimes import derive_criterion, provisional_route


def _derive(record: ProvisionVersion) -> None:
    derive_sides(record)
    record.route = provisional_route(record)
    derive_criterion(record, CriterionScope.PROVISION)


def _period(record: ProvisionVersion) -> Period:
    """As written; 「次年度以降も、同様」 takes the end away."""
    first, end = from_applied_day(record)
    return first, None if record.continuing_clause.strip() else end


def _contradictions(record: ProvisionVersion) -> Iterator[str]:
    yield from applied_outside(record, "外部提供")
    if record.partner_is_open:
        yield "外部提供の相手方は、未定のままにはできません。"


_FIELDS = (
    *fields.BUSINESS,
    SheetField("partner_name", Owner.COUNTERPART, cell="partner", question="recipient"),
    SheetField("partner_address", Owner.COMPANY, cell="partner", question="recipient"),
    SheetField("onward_partners", Owner.COMPANY, cell="partner", question="onward"),
    SheetField("purpose", Owner.PLAN, cell="purpose", question="provision_purpose"),
    *fields.period_fields("provision_period"),
    SheetField("continuing_clause", Owner.PLAN, cell="period_from", question="provision_period", is_folded=True),
    SheetField("items", Owner.COUNTERPART, cell="items", question="provided"),
    *fields.kind_fields("provided_kinds"),
    SheetField("volume", Owner.COUNTERPART, cell="", question="provided_volume"),
    SheetField("sensitive_data", Owner.COUNTERPART, cell="", question="provided_categories"),
    SheetField("number_data", Owner.COUNTERPART, cell="number_data", question="provided_categories"),
    *fields.ground_fields("provision_grounds"),
    SheetField("foreign_country", Owner.COMPANY, cell="foreign_country", question="recipient", is_folded=True),
    SheetField("foreign_basis", Owner.COMPANY, cell="foreign_country", question="recipient", is_folded=True),
    SheetField("foreign_information", Owner.COMPANY, cell="foreign_country", question="recipient", is_folded=True),
    *fields.use_form_fields("provision_forms"),
    fields.APPLIED_ON,
    fields.FLOW_STEPS,
    SheetField("demanded_measures", Owner.PLAN, cell="demanded_measures", question="measures_text"),
    fields.GROUND_DOCUMENTS,
    fields.DISTINCTION,
    fields.RESPONSIBLE,
)

PROVISION = RecordKind(
    code="provision",
    label="外部提供記録票",
    short="外部提供",
    sheet_code="provision-record",
    model=ProvisionVersion,
    identity="provision",
    identity_model=Provision,
    list_page="provision_list",
    fields=_FIELDS,
    slips=NAMES | {"partner_address"},
    labels={
        "purpose": "外部提供の目的",
        "partner_name": "外部提供先の名称",
        "partner_address": "外部提供先の所在地",
        **ProvisionVersion.TRAIL_LABELS,
        "kinds": "外部提供する保有個人情報の記録の種別",
        "grounds": "外部提供の根拠",
        "use_forms": "外部提供の形態",
    },
    counterpart=("partner_name",),
    required=(
        "department_name",
        "activity_name",
        "partner_name",
        "purpose",
        "items",
        "kinds",
        "grounds",
        "demanded_measures",
        "responsible",
    ),
    derive=_derive,
    period=_period,
    same_pair=same_partner,
    also_missing=missing_period_or_grounds,
    contradictions=_contradictions,
    not_copied=("applied_on",),
    related=("activity", "replaces", "partner"),
    long_texts=(
        "items", "kinds", "grounds", "use_forms", "applied_on", "council_date", "ground_reason", "demanded_measures",
        "partner_address", "onward_partners", "flow_steps", "ground_documents", "foreign_information",
    ),
    act_grounds=(ActGround.LAW, ActGround.CONSENT, ActGround.PUBLIC_BODY, ActGround.SPECIAL),
    other_grounds=(*MEDICAL_PROVISION, NumberGround.PROVISION, AssemblyGround.RULE),
    criterion_scope=CriterionScope.PROVISION,
)  # fmt: skip
