"""Each field of a 記録票 is declared once, with its cell, its question, its column and its owner."""

import pytest

from nerima_core.printing import sheets
from nerima_core.printing.seeds import read_seeds
from nerima_core.web.sheet_cells import cells_of
from registry.records.importing import record_tables
from registry.records.interview.question_definitions import questions
from registry.records.sheets.kinds import KINDS

pytestmark = pytest.mark.parametrize("kind", KINDS.values(), ids=KINDS)

# The columns that the procedure writes, and no department types.
OF_THE_PROCEDURE = {
    "id", "proposal", "position", "lock", "status", "route", "replaces", "valid_from", "valid_to", "is_superseded",
    "is_called_off", "ends_on", "end_reason", "consent_ends_on", "consent_end_reason", "transferred_to", "reported_on",
    "council_date", "consultation_number", "change_council_date", "change_consultation_number", "confirmation",
    "confirmation_note", "answers", "partner", "criterion", "last_inspected_on", "corrected_names",
    "partner_turn", "may_name_partner", "updates_partner", "prints_partner_start",
    "period_began", "change_kind", "printed_answers", "custom_values",
}  # fmt: skip
RESOURCES = [
    record_tables.LinkageResource,
    record_tables.OutOfPurposeUseResource,
    record_tables.OutsourcingResource,
    record_tables.ProvisionResource,
]


def test_every_field_of_the_model_is_declared(kind):
    stored = {field.name for field in kind.model._meta.concrete_fields}
    assert sorted(stored - OF_THE_PROCEDURE - {kind.identity}) == sorted(kind.editable)


def test_every_printed_cell_has_fields_and_every_declared_cell_is_printed(kind):
    layout = [seed for seed in read_seeds() if seed["code"] == kind.sheet_code][-1]
    values = {"number_data": "含む", "foreign_country": "見本国"}
    printed = {cell.key for cell in cells_of(sheets.get(kind.sheet_code), values, layout).cells}
    assert printed - {"council_date"} == {field.cell for field in kind.fields} - {""}


def test_every_field_but_the_links_to_activities_has_a_question(kind):
    unasked = {field.name for field in kind.fields if field.question not in questions()}
    assert unasked <= {"activity", "providing_activity"}
    assert all(questions()[field.question].more_label for field in kind.fields if field.is_folded)


def test_every_declared_column_is_in_the_table(kind):
    (resource,) = [resource for resource in RESOURCES if resource.kind is kind]
    declared = {field.column or field.name for field in kind.fields if field.column is not None}
    assert declared <= resource.fields.keys()
