"""Every text field of the six entries is a copy, derived, or a person's own; so a new one cannot be forgotten."""

import pytest

from nerima_core.common.fields import PartialDateField
from nerima_core.common.row_fields import RowsField
from registry.activities.entry_updates.sources import copied_fields
from registry.activities.models import ActivityVersion
from registry.file_register.models import PersonalFileVersion
from registry.records.register.facts import _FROM_REGISTERS
from registry.records.sheets.kinds import KINDS

SHEETS = [kind.model for kind in KINDS.values()]
# A sheet takes these until its first day (registry/records/register/facts.py), and then stays as it was printed.
COPIED_BY_SHEETS = {*_FROM_REGISTERS, "providing_department_name", "providing_activity_name"}
# The program writes them, and keeps them true by itself.
DERIVED = {
    ActivityVersion: "number_as_printed",
    PersonalFileVersion: "",
    "sheets": "activity_number providing_number consultation_number change_consultation_number",
}
# A person wrote them, if only by accepting a proposal. No other row is their source.
OWN = {
    ActivityVersion: """
        name purpose subjects persons items collection_note media end_reason abolition_reason return_reason source_note
    """,
    PersonalFileVersion: """
        name purpose items scope collection_method special_procedure anonymised_summary anonymised_period remarks
        published_items withholding_reason end_reason return_reason source_note
    """,
    "sheets": """
        purpose volume continuing_clause end_reason linkage_form provided_items received_items kinds_other ground_law
        ground_reason use_forms_other confirmation_note consent_end_reason subject work items media protection
        contract_number contract_method demanded_measures foreign_country foreign_information
        onward_partners subcontracts flow_steps ground_documents distinction system_name
    """,
}


def texts_of(model):
    """Rows of typed cells count; a choice or a date that is stored as text does not."""
    return {
        field.name
        for field in model._meta.concrete_fields
        if isinstance(field, RowsField)
        or (
            field.get_internal_type() in ("CharField", "TextField")
            and not (field.choices or isinstance(field, PartialDateField))
        )
    }


@pytest.mark.parametrize("entry", list(OWN), ids=lambda one: getattr(one, "__name__", one))
def test_each_is_declared_once(entry):
    """A copy of a 業務 or a file gets a `Source` (docs/development.md); any other text gets a line here."""
    models, copies = (SHEETS, COPIED_BY_SHEETS) if entry == "sheets" else ([entry], copied_fields(entry))
    declared = [*copies, *DERIVED[entry].split(), *OWN[entry].split()]
    assert sorted(declared) == sorted(set().union(*map(texts_of, models)))
