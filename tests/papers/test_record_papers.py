"""What the four 記録票 and the 起案文 show of what was entered."""

import pytest
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.models import Ground
from registry.records.models.grounds import MedicalGround, NumberData
from registry.records.proposals.accepted_filing import filing_of
from registry.records.proposals.services.documents import add_retention
from registry.records.sheets.kinds import KINDS
from tests.organization.factories import person
from tests.papers.declarations import Fields, Variant, sheet_of
from tests.papers.markers import check
from tests.papers.rows import each_alone, stored, with_values
from tests.records.factories import SUBMITTED_ON, UNDER_THE_ACT, draft, the_record
from tests.seeds import seed_layouts
from tests.wards import shared


def build():
    seed_layouts(SYSTEM)
    return {code: the_record(draft(kind, **UNDER_THE_ACT.get(code, {}))) for code, kind in KINDS.items()}


_rows, rows = shared(build)

NO_BOX = "the form has no box for it; the record's page shows it"
TYPED_NAME = "the sheet prints the name that was typed for it"
OF_THE_ORDINANCE = "only the grounds of the former ordinance have it"
NUMBERS = ["0701-02"]
RECORD = Fields(
    shown="activity_number department_name activity_name purpose council_date consultation_number responsible",
    left_out={
        NO_BOX: "sensitive_data number_data ground_documents distinction reported_on end_reason custom_values",
        TYPED_NAME: "activity transferred_to",
    },
    steers={
        "it chooses the layout and the brackets": "proposal route",
        "it marks a sheet that is not in force": "status valid_from valid_to is_called_off is_superseded",
        "it makes the sheet a change or an end": "replaces ends_on",
        "the interview writes its answers into the other fields": "answers",
        "it keeps a late answer out of its cell, as test_late_answers.py checks": "printed_answers",
    },
    values={"activity_number": NUMBERS, "custom_values": [{"custom_1": "見本"}]},
)
IDENTITY = "it is the record of which this is a version"
PERIOD = "period_from period_to continues_from"
OF_A_CHANGE = {"only a change has it, and test_one_change.py prints those": "period_began change_kind"}


def with_partner(fields):
    return fields.but(
        shown="partner_name partner_address onward_partners continuing_clause",
        left_out={
            TYPED_NAME: "partner",
            NO_BOX: "flow_steps volume partner_turn may_name_partner updates_partner prints_partner_start",
        },
    )


def with_grounds(code):
    kind = KINDS[code]
    boxes = {name: each_alone(kind.model.CODE_LISTS[name]) for name in ("kinds", "use_forms")}
    return RECORD.but(
        shown=f"{PERIOD} kinds kinds_other grounds ground_law ground_reason use_forms use_forms_other number_data",
        left_out={OF_THE_ORDINANCE: "criterion criterion_article criterion_type council_date consultation_number"},
        steers={"it sets the day from which the record is in force": "applied_on", **OF_A_CHANGE},
        values=boxes
        | {
            "grounds": each_alone(kind.act_grounds),
            "number_data": [value for value in NumberData.values if value != "none"],
        },
    )


FIELDS = {
    "linkage": with_partner(RECORD).but(
        shown="linked_on linked_until changed_on change_council_date change_consultation_number "
        "provided_items received_items",
        left_out={NO_BOX: "onward_partners linkage_form over_outsourcing system_name"},
        steers={IDENTITY: "linkage"},
    ),
    "outsourcing": with_partner(RECORD).but(
        shown=f"{PERIOD} subject work items media volume protection subcontracts contract_number contract_from "
        "arrangement contract_to contract_renewal contract_method clauses_signed_on return_certificate_on",
        left_out={NO_BOX: "last_inspected_on corrected_names system_name"},
        steers={IDENTITY: "outsourcing", **OF_A_CHANGE},
    ),
    "out-of-purpose": with_grounds("out-of-purpose").but(
        shown="providing_number providing_department_name providing_activity_name",
        left_out={
            TYPED_NAME: "providing_activity providing_department",
            NO_BOX: "confirmation confirmation_note consent_ends_on consent_end_reason",
        },
        steers={IDENTITY: "use"},
        values={"providing_number": NUMBERS},
    ),
    "provision": with_partner(with_grounds("provision")).but(
        shown="items demanded_measures foreign_country foreign_basis foreign_information",
        steers={IDENTITY: "provision"},
    ),
}


def record_variant(code, shape, fields, build=dict):
    sheet = KINDS[code].sheet_code
    return Variant(f"{code} {shape}", f"layout:{sheet}", sheet_of(sheet, code), {code: fields}, build)


def under_the_ordinance(code):
    def build_variant(rows):
        stored(rows[code].proposal, form_date=SUBMITTED_ON)
        return with_values(code, grounds=[Ground.COUNCIL], period_from="令和4年4月1日", period_to="令和5年3月1日")(rows)

    fields = FIELDS[code].but(
        shown="criterion_article criterion_type council_date consultation_number",
        left_out={"only the Act's grounds ask for a reason": "ground_reason"},
        steers={"it chooses between the ordinance and the Act": "continues_from"},
        values={"grounds": each_alone(Ground)},
    )
    return record_variant(code, "under the ordinance", fields, build_variant)


def on_ground(code, ground):
    fields = FIELDS[code].but(
        says={"grounds": ground.label},
        steers={"the first variant tries its values": f"{PERIOD} kinds use_forms number_data"},
    )
    return record_variant(code, ground.value, fields, with_values(code, grounds=[ground.value]))


def with_proposal(rows):
    proposal = rows["linkage"].proposal
    retention = add_retention(name="5年", years=5, actor=SYSTEM)
    writer = person(Role.CLERK, proposal.department)
    return rows | {"proposal": stored(proposal, retention=retention, written_by=writer)}


FILING = {
    "proposal": Fields(
        shown="title department written_by document_number retention filing_reason late_reason form_date",
        left_out={
            "it comes after the 起案": "transferred_to migrated_on return_reason conditions report_conditions "
            "conditions_met_on conditions_report deferred_on rejection_reason paper_due_on paper_request "
            "paper_approved_on",
            "the other registers have their own approval": "further_procedures new_activity",
        },
        steers={"an accepted 起案文 stays as it was": "status"},
    ),
    "linkage": FIELDS["linkage"].but(
        shown="ground_documents",
        left_out={
            "the 記録票 that goes with it says so": "department_name purpose responsible partner_address "
            "provided_items received_items",
            "only a change has it": "changed_on change_council_date change_consultation_number",
        },
    ),
}
VARIANTS = [
    *(record_variant(code, "under the Act", FIELDS[code]) for code in KINDS),
    *(under_the_ordinance(code) for code, kind in KINDS.items() if kind.has_grounds),
    *(on_ground(code, ground) for code, kind in KINDS.items() if kind.has_grounds for ground in kind.act_grounds),
    on_ground("out-of-purpose", MedicalGround.USE_LIFE),
    on_ground("provision", MedicalGround.LIFE),
    Variant("filing", "", lambda rows: filing_of(rows["proposal"], timezone.localdate()).text, FILING, with_proposal),
]


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("variant", VARIANTS, ids=str)
def test_each_field_is_printed_or_left_out_on_purpose(variant, rows):
    check(variant, rows)
