"""電算結合: one kind of record (第5号様式, domain §1.7)."""

from collections.abc import Iterator
from datetime import timedelta

from registry.records.models import Linkage, LinkageVersion
from registry.records.sheets import fields
from registry.records.sheets.fields import Owner, SheetField
from registry.records.sheets.kinds.base import (
    NAMES,
    Period,
    RecordKind,
    derive_sides,
    same_partner,
)


def _period(record: LinkageVersion) -> Period:
    """From 結合年月日, a 変更 from 結合変更年月日; 「次年度以降も」 takes the end away."""
    first = (record.changed_on if record.is_change else record.linked_on).start
    ends = record.linked_until and not record.continuing_clause.strip()
    return first, record.linked_until.end + timedelta(days=1) if ends else None


def _also_missing(record: LinkageVersion) -> Iterator[str]:
    if record.is_change and record.changed_on.is_blank:
        yield "changed_on"


def _contradictions(record: LinkageVersion) -> Iterator[str]:
    over = record.over_outsourcing
    first, _ = _period(record)
    if record.is_change and first and (record.linked_on.start or first) > first:
        yield "結合年月日が、結合変更年月日より後です。開始の日は、記録票の「日付の変更」で改めてください。"
    if over is not None and first is not None and not over.versions.as_of(first).exists():
        yield f"経由する外部委託「{over}」は、結合の開始日に効力がありません。"


_FIELDS = (
    *fields.BUSINESS,
    SheetField("purpose", Owner.PLAN, cell="purpose", question="purpose"),
    SheetField("linked_on", Owner.PLAN, cell="linked_on", question="period", column="start"),
    SheetField("linked_until", Owner.PLAN, cell="linked_on", question="period", is_folded=True, column="end"),
    SheetField("continuing_clause", Owner.PLAN, cell="linked_on", question="period", is_folded=True),
    SheetField("changed_on", Owner.PLAN, cell="changed_on", question="changed_on"),
    SheetField("partner_name", Owner.COUNTERPART, cell="partner", question="partner"),
    SheetField("partner_address", Owner.COMPANY, cell="partner", question="partner"),
    SheetField("onward_partners", Owner.COMPANY, cell="", question="partner", is_folded=True),
    SheetField("over_outsourcing", Owner.COUNTERPART, cell="", question="partner", is_folded=True, column=None),
    SheetField("linkage_form", Owner.PLAN, cell="", question="linkage_text"),
    SheetField("provided_items", Owner.COUNTERPART, cell="items", question="items"),
    SheetField("received_items", Owner.COUNTERPART, cell="items", question="received"),
    SheetField("sensitive_data", Owner.COUNTERPART, cell="", question="categories"),
    SheetField("number_data", Owner.COUNTERPART, cell="", question="categories"),
    SheetField("volume", Owner.COUNTERPART, cell="", question="volume"),
    fields.SYSTEM_NAME,
    fields.FLOW_STEPS,
    fields.GROUND_DOCUMENTS,
    fields.DISTINCTION,
    fields.RESPONSIBLE,
)

LINKAGE = RecordKind(
    code="linkage",
    label="電算結合記録票",
    short="電算結合",
    sheet_code="linkage-record",
    model=LinkageVersion,
    identity="linkage",
    identity_model=Linkage,
    list_page="linkage_list",
    fields=_FIELDS,
    slips=NAMES | {"partner_address"},
    labels={
        "purpose": "電算結合の目的",
        **LinkageVersion.TRAIL_LABELS,
    },
    counterpart=("partner_name",),
    required=(
        "department_name",
        "activity_name",
        "purpose",
        "linked_on",
        "partner_name",
        "provided_items",
        "received_items",
        "responsible",
    ),
    derive=derive_sides,
    period=_period,
    same_pair=same_partner,
    also_missing=_also_missing,
    contradictions=_contradictions,
    change_bracket=("change_council_date", "change_consultation_number"),
    related=("activity", "replaces", "partner", "over_outsourcing"),
    long_texts=(
        "provided_items", "received_items", "partner_address", "changed_on", "change_council_date", "linkage_form",
        "onward_partners", "flow_steps", "ground_documents",
    ),
)  # fmt: skip
